// Divides pages into search results: the text below each heading, and each row of a table. Settings, problems, alerts
// and symptoms are rows, so a result leads to the row itself. Rows get anchors for this, which only the site has.
import { slug } from 'github-slugger';
import type { DefaultTheme, MarkdownRenderer } from 'vitepress';
import { CONTENTS, pageOf } from './source.ts';
import { anchorsOf, type Token, textOf } from './tokens.ts';

interface Section {
  anchor: string;
  titles: string[];
  text: string;
}

/** Filled when VitePress renders a file, just before it asks for the sections. */
const sectionsOfFile = new Map<string, Section[]>();

export function sections(md: MarkdownRenderer) {
  md.core.ruler.push('sections', ({ tokens, env, Token }) => {
    const taken = new Set(tokens.flatMap(anchorsOf));
    const found: Section[] = [];
    let heading: Section = { anchor: '', titles: [], text: '' };
    let row: Section | undefined;
    tokens.forEach((token, at) => {
      const firstCell = token.type === 'tr_open' && tokens[at + 1]?.type === 'td_open' ? tokens[at + 2] : undefined;
      if (token.type === 'heading_open') {
        const titles = [...heading.titles.slice(0, Number(token.tag[1]) - 1), escaped(textOf(tokens[at + 1]))];
        heading = { anchor: String(token.attrGet('id')), titles, text: '' };
        found.push(heading);
      } else if (firstCell && isName(textOf(firstCell))) {
        const own = anchorsOf(firstCell);
        const added = own.length > 0 ? [] : namesOf(firstCell).map((name) => unique(name, taken));
        const html = new Token('html_inline', '', 0);
        html.content = added.map((id) => `<a id="${id}"></a>`).join('');
        firstCell.children?.unshift(html);
        row = { anchor: own[0] ?? added[0] ?? '', titles: [...heading.titles, escaped(textOf(firstCell))], text: '' };
        found.push(row);
      } else if (token.type === 'tr_close') {
        row = undefined;
      } else {
        (row ?? heading).text += ` ${textOf(token)}`;
      }
    });
    sectionsOfFile.set(env.path, pageOf(env) === CONTENTS ? [] : found);
  });
}

/** A row that begins with a number or a sentence is only text of its section. */
const isName = (text: string) => /\p{L}/u.test(text) && text.split(' ').length <= 8;

const escaped = (text: string) => text.trim().replaceAll('&', '&amp;').replaceAll('<', '&lt;');

/** A cell that lists names, such as those of alerts, has each as an anchor. Any other has one. */
function namesOf(cell: Token): string[] {
  const parts = (cell.children ?? []).filter(({ content }) => /\w/.test(content));
  return parts.every(({ type, content }) => type === 'code_inline' && /^[\w.-]+$/.test(content))
    ? parts.map(({ content }) => content)
    : [slug(textOf(cell))];
}

function unique(name: string, taken: Set<string>): string {
  let id = name;
  for (let number = 1; id === '' || taken.has(id); number++) {
    id = `${name}-${number}`;
  }
  taken.add(id);
  return id;
}

// The browser gets the source text of these functions, so they cannot use anything outside of them.
export const miniSearch: DefaultTheme.LocalSearchOptions['miniSearch'] = {
  _splitIntoSections: (file) => sectionsOfFile.get(file) ?? [],
  options: {
    // NOT_LEADER, not-leader and NotLeader have the same words. A command is also one term, such as raft+recover.
    tokenize: (text) => [
      ...[...text.matchAll(/jofka ([a-z]+) ([a-z]+)/g)].map(([, first, second]) => `${first}+${second}`),
      ...text.split(/[^\p{L}\p{N}]+|(?<=\p{Ll})(?=\p{Lu})/u),
    ],
    processTerm: (term) => {
      const word = term.toLowerCase();
      if (/^(a|an|and|are|do|does|for|how|i|in|is|it|my|of|the|to|what|why|with|)$/.test(word)) {
        return null;
      }
      return /^los(t|s|e|es|ing)$/.test(word)
        ? 'lost'
        : word.replace(/(?<=.{3})ies$/, 'y').replace(/(?<=.{2}[^s])s$/, '');
    },
  },
  searchOptions: {
    // any two words of a query can be a command
    tokenize: (text) => {
      const words = text.split(/[^\p{L}\p{N}]+|(?<=\p{Ll})(?=\p{Lu})/u);
      return [...words.slice(1).map((word, at) => `${words[at]}+${word}`), ...words];
    },
    boostTerm: (term) => (term.includes('+') ? 4 : 1),
    fuzzy: (term) => (term.length > 5 && !term.includes('+') ? 1 : false),
    prefix: (_, at, terms) => at === terms.length - 1,
    // what to do comes before how it works
    boostDocument: (id) =>
      /^\/(internals|reference\/(formats|performance))/.test(id) ? 0.5 : id.startsWith('/operate') ? 1.2 : 1,
  },
};
