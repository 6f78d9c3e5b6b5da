/**
 * Returns the items that get a place in a row, in their order. If not all fit, a menu for the others takes some of the
 * room. The selected item always has a place.
 */
export function fitting<T>(
  all: readonly T[],
  selected: T,
  widthOf: (item: T) => number,
  room: number,
  menu: number,
): T[] {
  if (all.reduce((sum, item) => sum + widthOf(item), 0) <= room) {
    return [...all];
  }
  let left = room - menu - widthOf(selected);
  return all.filter((item) => {
    if (item === selected) {
      return true;
    }
    left -= widthOf(item);
    return left >= 0;
  });
}
