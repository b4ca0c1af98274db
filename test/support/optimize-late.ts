/** Like the program, the tests run much code only a few times, so optimizing it early wastes processor time. */
import { optimizeLate } from '../../src/cli/optimize-late.js';

optimizeLate();
