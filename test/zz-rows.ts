import { typedRows } from '/work/main/test/support/precedence/all-rows.js';
for (const t of process.argv.slice(2))
  for (const r of typedRows)
    if (r.title.includes(t)) {
      const { files, ...o } = r;
      console.log('##', JSON.stringify(o));
      for (const [p, x] of Object.entries(files))
        console.log('  ', p, '=>', JSON.stringify(x).slice(0, 520));
    }
