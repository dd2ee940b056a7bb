/** The space between a figure's border and its content. */
export const MARGIN = 14;
export const LINE_HEIGHT = 16;
/** A wider figure would be scaled down until its text is hard to read. */
const WIDTH_MAX = 760;
/** A generous estimate, because the font depends on the reader's system. */
const CHARACTER_WIDTH = 7.2;

/** The fill of a box. A number picks a colour from a palette, for example one per term. */
export type Fill = number | 'plain' | 'good' | 'bad';

/** Light and dark variants of each fill. */
const FILLS = {
  plain: ['#f0f2f5', '#262c36'],
  good: ['#d3f5dc', '#17482a'],
  bad: ['#ffdcd9', '#66201f'],
} as const;
const PALETTE = [
  ['#ebebeb', '#383838'],
  ['#d6e9ff', '#1b3f6b'],
  ['#ffeeb8', '#594610'],
  ['#d0f2ea', '#124a40'],
  ['#eadcff', '#462f73'],
  ['#ffe0c7', '#653612'],
  ['#fcdcee', '#62254a'],
  ['#e3f2c4', '#394d14'],
] as const;

function themeStyle(theme: 0 | 1): string {
  const [paper, ink, faint, alert] = [
    ['#ffffff', '#1f2328', '#a5adb7', '#c4212d'],
    ['#0d1117', '#e6edf3', '#59626d', '#ff8b82'],
  ][theme] as [string, string, string, string];
  return [
    `.paper{fill:${paper};stroke:${faint}}`,
    `text,.head{fill:${ink}}`,
    `.halo{fill:${paper}}`,
    `.arrow,.marked{stroke:${ink}}`,
    `.life,.box{stroke:${faint}}.box.marked{stroke:${ink}}`,
    `.lost{stroke:${alert}}`,
    ...[...Object.entries(FILLS), ...PALETTE.entries()].map(
      ([name, colours]) => `.fill-${name}{fill:${colours[theme]}}`,
    ),
  ].join('');
}

/** The figure has its own background, because a page's theme may differ from the system's, which the figure follows. */
const STYLE = [
  'text{font:13px system-ui,"Segoe UI",Helvetica,Arial,sans-serif;white-space:pre}.strong{font-weight:600}',
  '.arrow,.lost{stroke-width:1.4;fill:none}.dashed{stroke-dasharray:5 3}.marked{stroke-width:2.2}',
  themeStyle(0),
  `@media (prefers-color-scheme:dark){${themeStyle(1)}}`,
].join('\n');

type Attributes = Readonly<Record<string, string | number>>;

export function element(name: string, attributes: Attributes, content?: string): string {
  const list = Object.entries(attributes).map(
    ([key, value]) => ` ${key}="${typeof value === 'number' ? Math.round(value * 10) / 10 : value}"`,
  );
  return `<${name}${list.join('')}${content === undefined ? '/>' : `>${content}</${name}>`}`;
}

function escapeXml(text: string): string {
  return text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;');
}

export function textWidth(text: string): number {
  return Math.max(...text.split('\n').map((line) => line.length)) * CHARACTER_WIDTH;
}

export function textHeight(text: string): number {
  return text.split('\n').length * LINE_HEIGHT;
}

/** Draws text, which may have several lines, below `top`. */
export function textAt(text: string, x: number, top: number, anchor: 'start' | 'middle', isStrong = false): string[] {
  return text
    .split('\n')
    .map((line, i) =>
      element(
        'text',
        { x, y: top + (i + 0.75) * LINE_HEIGHT, 'text-anchor': anchor, ...(isStrong && { class: 'strong' }) },
        escapeXml(line),
      ),
    );
}

export function fillClass(fill: Fill): string {
  return `fill-${typeof fill === 'number' ? fill % PALETTE.length : fill}`;
}

/** Returns a complete SVG file. Throws if the figure is too wide. */
export function svgFile(title: string, width: number, height: number, elements: readonly string[]): string {
  if (width > WIDTH_MAX)
    throw new RangeError(`“${title}” is ${Math.ceil(width)} px wide. Shorten its text to fit ${WIDTH_MAX} px.`);
  const size = { width: Math.ceil(width), height: Math.ceil(height) };
  const content = [
    element('title', {}, escapeXml(title)),
    element('style', {}, STYLE),
    element('rect', { class: 'paper', x: 0.5, y: 0.5, width: size.width - 1, height: size.height - 1, rx: 6 }),
    ...elements,
  ];
  const root = { xmlns: 'http://www.w3.org/2000/svg', role: 'img', viewBox: `0 0 ${size.width} ${size.height}` };
  return `${element('svg', { ...root, ...size }, `\n${content.join('\n')}\n`)}\n`;
}

/** Gives each Raft role the same colour in all figures. */
export const ROLE_FILLS = { follower: 'plain', candidate: 4, leader: 'good' } as const;
