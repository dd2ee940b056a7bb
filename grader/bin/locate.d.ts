export function isInstalledPackage(root: string): boolean;
export function isCopiedGrader(root: string): boolean;
export function findEnclosingWorkbook(folder: string): string | null;
export function installCommand(root: string): string;
export function ignoresEnclosingWorkbook(argv: readonly string[]): boolean;
export function editionLacksCommand(argv: readonly string[], workbook: string): boolean;
