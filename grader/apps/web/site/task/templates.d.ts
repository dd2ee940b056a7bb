/** `apps/web/build/site/bundle-for-site.ts` compiles imported templates. */
declare module '*.hbs' {
  const template: import('handlebars').TemplateDelegate<object>;
  export default template;
}
