/** `apps/web/build/site/handlebars-plugin.ts` compiles imported templates. */
declare module '*.hbs' {
  const template: import('handlebars').TemplateDelegate<object>;
  export default template;
}
