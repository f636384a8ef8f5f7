// Converts the columns of the chart to paths and positions in pixels. `u` is the instance of uPlot.

/** The place at which the time axis ends. */
export const END = 100;

/** Returns functions that convert a place and a number of Pods to pixels. `valToPos` is too slow to call for each row. */
function scales(u) {
  const linear = (axis) => {
    const zero = u.valToPos(0, axis, true);
    const unit = u.valToPos(1, axis, true) - zero;
    return (value) => zero + value * unit;
  };
  return { x: linear("x"), y: linear("y") };
}

/** The last row that begins at `place` or earlier. */
export function rowAt(places, place) {
  let from = 0;
  let to = places.length;
  while (from < to) {
    const middle = (from + to) >> 1;
    if (places[middle] <= place) from = middle + 1;
    else to = middle;
  }
  return from - 1;
}

/** The place at which a row ends. */
const endOf = (data, row) => (row + 1 < data.places.length ? Math.min(data.places[row + 1], END) : END);

/** The stretches in which a column keeps its value, in pixels. */
export function levels(u, data, column) {
  const { x } = scales(u);
  const found = [];
  let last = null;
  for (let row = 0; row < data.places.length && data.places[row] < END; row += 1) {
    if (last?.value === column[row]) continue;
    if (last) last.to = x(data.places[row]);
    last = { from: x(data.places[row]), to: x(END), value: column[row] };
    found.push(last);
  }
  return found;
}

/** Converts a column to a path with at most one step per pixel. The lowest and the highest value of each pixel are kept. */
export function steps(u, data, column) {
  const { x, y } = scales(u);
  const path = new Path2D();
  let last = null;
  let pending = null;
  const flush = () => {
    if (!pending) return;
    const { pixel, low, high, value } = pending;
    if (last === null) path.moveTo(pixel, y(value));
    else path.lineTo(pixel, y(last));
    for (const figure of [low, high]) if (figure !== value && figure !== last) path.lineTo(pixel, y(figure));
    path.lineTo(pixel, y(value));
    last = value;
    pending = null;
  };
  for (let row = 0; row < data.places.length && data.places[row] <= END; row += 1) {
    const value = column[row];
    if (value === pending?.value) continue;
    if (value < 0) {
      flush();
      if (last !== null) path.lineTo(x(data.places[row]), y(last));
      last = null;
      continue;
    }
    const pixel = Math.round(x(data.places[row]));
    if (pending && pending.pixel !== pixel) flush();
    pending ??= { pixel, low: value, high: value, value };
    pending.low = Math.min(pending.low, value);
    pending.high = Math.max(pending.high, value);
    pending.value = value;
  }
  flush();
  if (last !== null) path.lineTo(x(END), y(last));
  return path;
}

/** Draws the area between two stacked columns, and its upper edge. */
export function area(u, data, low, top) {
  const [fill, edge] = [new Path2D(), new Path2D()];
  const { x, y } = scales(u);
  let row = 0;
  while (row < top.length && data.places[row] < END) {
    if (top[row] === low[row]) {
      row += 1;
      continue;
    }
    const back = [];
    let first = true;
    let column = -1;
    for (; row < top.length && data.places[row] < END && top[row] !== low[row]; row += 1) {
      const [from, to] = [x(data.places[row]), x(endOf(data, row))];
      // Of several rows in one pixel, only the last one is drawn.
      if (Math.round(to) === column && row + 1 < top.length) continue;
      column = Math.round(to);
      for (const path of [fill, edge]) {
        if (first) path.moveTo(from, y(path === fill ? low[row] : top[row]));
        path.lineTo(from, y(top[row]));
        path.lineTo(to, y(top[row]));
      }
      first = false;
      back.push([from, to, y(low[row])]);
    }
    for (const [from, to, floor] of back.reverse()) fill.lineTo(to, floor), fill.lineTo(from, floor);
    fill.closePath();
  }
  return { fill, edge };
}

/** Stacks the bands, with the newest ReplicaSet at the bottom. */
export function stack(data) {
  let low = new Int32Array(data.places.length);
  return data.bands.map((band) => {
    const top = low.map((figure, row) => figure + band.pods[row]);
    const layer = { ...band, low, top };
    low = top;
    return layer;
  });
}

/** The distance between labels of an axis with `height` pixels. */
export function roundStep(most, height) {
  const least = (most * 26) / Math.max(height, 1);
  const power = 10 ** Math.floor(Math.log10(Math.max(least, 1)));
  return [1, 2, 5, 10].map((factor) => factor * power).find((step) => step >= least) ?? 10 * power;
}

/** Returns the longest part of a stretch, in pixels, that is not in folded time. */
export function widestPart(u, data, stretch) {
  let { from } = stretch;
  let best = { ...stretch, to: from };
  const take = (to) => {
    if (to - from > best.to - best.from) best = { ...stretch, from, to };
  };
  for (const fold of data.folds) {
    const [start, end] = fold.map((place) => u.valToPos(place, "x", true));
    if (end <= from || start >= stretch.to) continue;
    take(start);
    from = end;
  }
  take(stretch.to);
  return best;
}

/** Finds room for a word in a band: the middle of the longest stretch that is high enough. */
export function findRoom(u, data, layer, width, height) {
  let best = null;
  const { x, y } = scales(u);
  const podHeight = y(0) - y(1);
  const fits = (row) => data.places[row] < END && (layer.top[row] - layer.low[row]) * podHeight >= height;
  for (let row = 0; row < data.places.length; row += 1) {
    if (!fits(row)) continue;
    const first = row;
    while (fits(row + 1)) row += 1;
    const { from, to } = widestPart(u, data, { from: x(data.places[first]), to: x(endOf(data, row)) });
    if (to - from > width && to - from > (best?.length ?? 0)) best = { length: to - from, from };
  }
  if (!best) return null;
  const centre = best.from + best.length / 2;
  const row = rowAt(data.places, u.posToVal(centre, "x", true));
  return { x: centre, y: y((layer.low[row] + layer.top[row]) / 2), row };
}
