/**
 * Runs the work that follows an edit in short slices, so that the server can read messages in
 * between. The analysis runs first, followed by its diagnostics, any waiting requests and finally
 * lint. A new edit cancels the remaining work.
 */
import type { Steps } from '../../base/data/steps.js';

export interface ScheduledWork {
  analyse(): Steps;
  /** Runs directly after the analysis. */
  answer(): Steps;
  /** Runs after a longer pause. `isLarge` is true if the analysis was slow. */
  idle(isLarge: boolean): Steps;
  /** Called if a step throws. The next stage still runs. */
  onError(error: unknown): void;
}

/**
 * The minimum pause after an edit, in milliseconds. The actual pause grows with the longest step,
 * because that step could delay the next key press.
 */
const minPause = 40;
const maxPause = 250;
const idlePause = 400;
const maxSliceMilliseconds = 8;
/**
 * Milliseconds between slices. Handling a message takes several event loop turns, and
 * `setImmediate` would run a slice in every one of them.
 */
const sliceGap = 2;
/** An inventory is large if its analysis takes more milliseconds than this. */
const maxSmallAnalysis = 50;

export class Scheduler {
  private stage: 'pause' | 'analysis' | 'done' = 'done';
  private timer: NodeJS.Timeout | undefined;
  /** The duration of each slice of the last complete analysis, in milliseconds. */
  private slices: readonly number[] = [];
  private readonly waiting: (() => void)[] = [];

  constructor(private readonly work: ScheduledWork) {}

  /** Whether the analysis has caught up with all changes. */
  isCurrent(): boolean {
    return this.stage === 'done';
  }

  /** Resolves when the analysis has caught up. */
  async caughtUp(): Promise<void> {
    if (!this.isCurrent()) await new Promise<void>((resolve) => this.waiting.push(resolve));
  }

  /** Restarts the work after a pause. Call it after every change. */
  restart(): void {
    this.stage = 'pause';
    const pause = this.slices.reduce((longest, slice) => Math.max(longest, slice), minPause);
    this.after(Math.min(pause, maxPause), () => {
      this.analyse();
    });
  }

  /**
   * Ends the pause early for a waiting request. In a large inventory, only urgent requests do so.
   */
  hurry(isUrgent: boolean): void {
    if (this.stage === 'pause' && (isUrgent || !this.isLarge())) this.analyse();
  }

  /** Abandons all work. */
  stop(): void {
    clearTimeout(this.timer);
    this.stage = 'done';
  }

  private isLarge(): boolean {
    return this.slices.reduce((sum, slice) => sum + slice, 0) > maxSmallAnalysis;
  }

  private analyse(): void {
    this.stage = 'analysis';
    this.run(this.work.analyse(), 0, (slices) => {
      this.slices = slices;
      this.run(this.work.answer(), 0, () => {
        this.stage = 'done';
        for (const resolve of this.waiting.splice(0)) resolve();
        this.run(this.work.idle(this.isLarge()), idlePause);
      });
    });
  }

  private run(steps: Steps, delay: number, onDone?: (slices: readonly number[]) => void): void {
    const slices: number[] = [];
    const runSlice = (): void => {
      const { timer } = this;
      const start = performance.now();
      const isDone = this.advance(steps, start + maxSliceMilliseconds);
      slices.push(performance.now() - start);
      // A step has restarted the work.
      if (this.timer !== timer) return;
      if (isDone) onDone?.(slices);
      else this.after(sliceGap, runSlice);
    };
    this.after(delay, runSlice);
  }

  /** Runs steps until the deadline, but always at least one. Returns true if all steps are done. */
  private advance(steps: Steps, deadline: number): boolean {
    try {
      while (steps.next().done !== true) if (performance.now() >= deadline) return false;
    } catch (error) {
      this.work.onError(error);
    }
    return true;
  }

  private after(delay: number, callback: () => void): void {
    clearTimeout(this.timer);
    this.timer = setTimeout(callback, delay);
  }
}
