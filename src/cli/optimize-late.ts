/**
 * Node.js 20 has no middle tier of compilation. By default, it spends a third of the CPU time of an analysis
 * of plays on optimizing functions that are done before the result is ready.
 */
export function optimizeLate(): void {
  if (process.versions.node.startsWith('20.'))
    process.getBuiltinModule('node:v8').setFlagsFromString('--interrupt-budget=1000000');
}
