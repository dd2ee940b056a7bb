import { join } from 'node:path';
import { Project, ts } from 'ts-morph';

const project = new Project({
  compilerOptions: { noLib: true, types: [], moduleResolution: ts.ModuleResolutionKind.Bundler },
});

/** Returns the names that an editor offers in an import from this file of `api/`. */
export function completionsOf(file: string): readonly string[] {
  const text = `import {} from '../api/${file}';`;
  const importer = project.createSourceFile(join(import.meta.dirname, 'unsaved.ts'), text, { overwrite: true });
  const service = project.getLanguageService().compilerObject;
  return (service.getCompletionsAtPosition(importer.getFilePath(), text.indexOf('}'), {})?.entries ?? [])
    .filter(({ kind }) => kind !== ts.ScriptElementKind.keyword)
    .map(({ name }) => name);
}
