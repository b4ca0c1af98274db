/**
 * Gives a file one name if several environments reach it through symbolic links, such as `staging/site.yml` and
 * `production/site.yml` for `site.yml`. The findings get the name of the file itself, which is the one that Git
 * shows, so that the page has one entry for each edit.
 */
import { splitBy, unite, mapInventories } from '../model/review.js';
import {
  listResults,
  type ChangeHead,
  type InventoryReview,
  type Place,
  type Review,
} from '../model/review.js';

/**
 * Returns the reviews with one name for each linked file. `follow` gives the absolute path and the display name of the
 * file to which a display name leads.
 */
export function joinLinkedFiles(
  whole: Review,
  follow: (file: string) => Pick<Place, 'file' | 'path'>,
): Review {
  const reviews = listResults(whole.inventories);
  if (reviews.length < 2) return whole;
  const byTarget = splitBy(unite(reviews, listFiles), (file) => follow(file).path);
  const targets = new Map(
    byTarget
      .flatMap((names) => (names.length > 1 ? names : []))
      .map((name) => [name, follow(name)]),
  );
  if (targets.size === 0) return whole;
  return mapInventories(whole, (review) => rename(review, targets));
}

function listFiles({ tasks, files, taskNotices, warnings }: InventoryReview): readonly string[] {
  return [
    ...[...tasks, ...files, ...taskNotices, ...warnings].map(({ place }) => place.file),
    ...tasks.flatMap(({ playbooks }) => playbooks),
  ];
}

function rename(
  review: InventoryReview,
  targets: ReadonlyMap<string, Pick<Place, 'file' | 'path'>>,
): InventoryReview {
  const renamePlace = <Finding extends { readonly place: Place | undefined } | undefined>(
    finding: Finding,
  ): Finding => {
    const place = finding?.place;
    const target = place && targets.get(place.file);
    if (!target) return finding;
    const text = target.file + place.text.slice(place.file.length);
    return { ...finding, place: { ...place, ...target, text } };
  };

  const renamePlay = <Change extends ChangeHead>(change: Change): Change => {
    const file = (change.new ?? change.old)?.place?.file ?? '';
    const target = targets.get(file);
    if (target === undefined) return change;
    const name = change.name.replace(file, () => target.file);
    return { ...change, name, old: renamePlace(change.old), new: renamePlace(change.new) };
  };

  return {
    ...review,
    changes: {
      ...review.changes,
      notices: review.changes.notices.map(renamePlay),
    },
    tasks: review.tasks.map((task) => ({
      ...renamePlace(task),
      playbooks: task.playbooks.map((name) => targets.get(name)?.file ?? name),
    })),
    files: review.files.map(renamePlace),
    taskNotices: review.taskNotices.map(renamePlace),
    warnings: review.warnings.map(renamePlace),
  };
}
