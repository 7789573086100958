// Ranks the pages of the site for the theme's search dialog. It runs in a worker of the browser.
//
// The theme's own ranking puts any heading with the words first, cannot rank a page lower, and fills the list with the sections of one page.
// Here each page is one result, which leads to its best section. A page's score is the BM25 of each word of the query,
// in the whole page and in that section.

import MiniSearch from 'minisearch';
import { stemmer } from 'stemmer';

/** @typedef {{location: string, level: number, title: string, text: string}} Section An item of Zensical's index. Title and text are HTML. */
/** @typedef {{id: number, score: number, words: number, terms: string[]}} Hit A page or section, with the number of the query's words that it has. */

/** The pages for maintainers, the design records and the changelog. */
const BACKGROUND = /(^|\/)(docs\/(internals|adr)\/.*|tools\/index|ARCHITECTURE|CONTRIBUTING|CHANGELOG)\.html$/;
/** A page names its subject in its title and in its first paragraph, the lead. */
const PAGE_WEIGHTS = { title: 4, lead: 3, headings: 1.5, text: 1 };
const SECTION_WEIGHTS = { title: 1, lead: 1, text: 0.5 };
/** A result with less than this share of the best score only mentions a word. */
const SHARE_MIN = 0.1;
/** For a section with all words of the query in a row, such as the message of an error. */
const PHRASE_FACTOR = 2;
const WORD = /<[^>]*>|&\w+;|([\p{L}\p{N}]+(?:-[\p{L}\p{N}]+)*)/gu;
const PART_OF_NAME = /\p{Lu}+(?!\p{Ll})|\p{Lu}?\p{Ll}+|\p{N}+/gu;
const FILLERS = new Set('a an and are as be been by can do does for from has how i in is it my of on or the to what when why with'.split(' '));

/** @param {string} html */
function wordsIn(html) {
  return [...html.matchAll(WORD)].flatMap((match) => (match[1] ? [{ word: match[1], start: match.index }] : []));
}

/** @param {string} word */
function whole(word) {
  return word.replaceAll('-', '').toLowerCase();
}

/** @param {string} html */
function asPhrase(html) {
  return ` ${wordsIn(html).map(({ word }) => whole(word)).join(' ')} `;
}

/**
 * Returns "try" and "lock" for "tryLock" or "try-lock".
 * @param {string} word
 */
function partsOf(word) {
  return (word.match(PART_OF_NAME) ?? [word]).map(whole);
}

/** @type {Map<string, string[]>} */
const knownTerms = new Map();

/**
 * Returns the terms by which a word is found: its parts and its endings, each as written and as a stem, which begins with "~".
 * So "DistributedAtomicLong" is found by itself, by "AtomicLong" and by "distribute".
 * @param {string} word
 */
function termsOf(word) {
  let terms = knownTerms.get(word);
  if (!terms) {
    const parts = partsOf(word);
    const endings = parts.map((_, first) => parts.slice(first).join(''));
    terms = [...new Set([...parts, ...endings])].flatMap((one) => [one, `~${stemmer(one)}`]);
    knownTerms.set(word, terms);
  }
  return terms;
}

class Index {
  #terms;

  /**
   * @param {Record<string, number>} weights of the fields
   * @param {object[]} documents whose positions are their ids
   */
  constructor(weights, documents) {
    this.#terms = new MiniSearch({
      fields: Object.keys(weights),
      tokenize: (html) => wordsIn(html).map(({ word }) => word),
      processTerm: termsOf,
      searchOptions: { boost: weights, tokenize: (term) => [term], processTerm: (term) => term, weights: { prefix: 0.5, fuzzy: 0.5 } },
    });
    this.#terms.addAll(documents.map((document, id) => ({ ...document, id })));
  }

  /** @param {string} word */
  has(word) {
    return this.#withWord(word, false).length > 0;
  }

  /**
   * A word also finds the longer words that it begins. If it is as written, it counts twice, since its stem matches too.
   * @param {string} word
   * @param {boolean} allowsTypos
   */
  #withWord(word, allowsTypos) {
    return [...this.#terms.search(word, { prefix: word.length > 2, fuzzy: allowsTypos && 0.3 }), ...this.#terms.search(`~${stemmer(word)}`)];
  }

  /**
   * @param {string[]} words
   * @param {string[]} misspelled those of the words that may match similar ones
   * @returns {Hit[]}
   */
  search(words, misspelled) {
    /** @type {Map<number, Hit>} */
    const hits = new Map();
    for (const word of words) {
      const counted = new Set();
      for (const { id, score, terms } of this.#withWord(word, misspelled.includes(word))) {
        const hit = hits.get(id) ?? { id, score: 0, words: 0, terms: [] };
        hits.set(id, { id, score: hit.score + score, words: hit.words + (counted.has(id) ? 0 : 1), terms: [...hit.terms, ...terms] });
        counted.add(id);
      }
    }
    // One frequent word must not make up for a missing one: with half of the words, a quarter of the score is left.
    return [...hits.values()].map((hit) => ({ ...hit, score: hit.score * (hit.words / words.length) ** 2 }));
  }
}

export class Search {
  #sections;
  #phrases;
  #pages;
  #sectionIndex;
  #pageIndex;

  /** @param {Section[]} sections */
  constructor(sections) {
    this.#sections = sections;
    this.#phrases = sections.map(({ title, text }) => asPhrase(`${title} ${text}`));
    this.#pages = [...new Set(sections.map(pageOf))];
    this.#sectionIndex = new Index(SECTION_WEIGHTS, sections.map((section) => ({ ...section, lead: leadOf(section) })));
    this.#pageIndex = new Index(PAGE_WEIGHTS, this.#pages.map((page) => {
      const own = sections.filter((section) => pageOf(section) === page);
      return {
        title: own[0]?.title,
        lead: leadOf(own[0]),
        headings: own.slice(1).map((section) => section.title).join(' '),
        text: own.map((section) => section.text).join(' '),
      };
    }));
  }

  /**
   * Returns the best section of each page that fits, by its position in Zensical's index, and the terms that matched there.
   * @param {string} query
   * @returns {Hit[]}
   */
  find(query) {
    // A name that no page has, such as "LeaderElector", is still found by its parts.
    const typed = [...new Set(wordsIn(query).flatMap(({ word }) => (this.#pageIndex.has(whole(word)) ? [whole(word)] : partsOf(word))))];
    const words = typed.every((word) => FILLERS.has(word)) ? typed : typed.filter((word) => !FILLERS.has(word));
    const misspelled = words.filter((word) => !this.#pageIndex.has(word));
    const phrase = asPhrase(query);
    const sections = this.#sectionIndex.search(words, misspelled)
      .map((hit) => (typed.length > 1 && this.#phrases[hit.id]?.includes(phrase) ? { ...hit, score: hit.score * PHRASE_FACTOR } : hit))
      .sort(byScore);
    const results = this.#pageIndex.search(words, misspelled).flatMap(({ id, score }) => {
      const page = this.#pages[id] ?? '';
      const best = sections.find((hit) => pageOf(this.#sections[hit.id]) === page);
      return best ? [{ ...best, score: score + best.score, isBackground: BACKGROUND.test(page) }] : [];
    }).sort(byScore);
    return [results.filter((result) => !result.isBackground), results.filter((result) => result.isBackground)]
      .flatMap((group) => group.filter((result) => result.score >= SHARE_MIN * (group[0]?.score ?? 0)));
  }

  /**
   * Returns the results in the form that the theme's dialog reads, all on its first page.
   * @param {string} query
   */
  forDialog(query) {
    const items = this.find(query).map(({ id, terms }) => ({
      id,
      matches: /** @type {const} */ (['title', 'text']).map((field) => {
        const found = wordsIn(this.#sections[id]?.[field] ?? '').filter(({ word }) => termsOf(word).some((term) => terms.includes(term)));
        const ranges = found.map(({ word, start }) => ({ start, end: start + word.length, value: word.length }));
        return { field, value: { highlight: { ranges } } };
      }),
    }));
    return { items, pagination: { total: items.length } };
  }
}

/** @param {Section | undefined} section */
function pageOf(section) {
  return section?.location.replace(/#.*/, '') ?? '';
}

/**
 * Returns the page's first paragraph, if this is its first section.
 * @param {Section | undefined} section
 */
function leadOf(section) {
  return section?.level === 1 ? /<p>.*?<\/p>/s.exec(section.text)?.[0] : undefined;
}

/**
 * @param {Hit} one
 * @param {Hit} other
 */
function byScore(one, other) {
  return other.score - one.score;
}
