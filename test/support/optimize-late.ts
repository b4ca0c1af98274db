/** The tests run much code a few times, as the program does. Its setting saves them a fifth of their processor time. */
import { optimizeLate } from '../../src/cli/optimize-late.js';

optimizeLate();
