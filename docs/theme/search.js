// Searches the users' guide with Lunr. conf.py writes PAGES into searchindex.js, so the site needs no server.
"use strict";

const MAX_RESULTS = 20;
const EXCERPT_CHARS = 240;

// Short forms that readers type, and the words that the pages use for them.
const LONG_FORMS = new Map(Object.entries({
  app: "application", apps: "application", cert: "certificate", config: "configuration",
  k8s: "kubernetes", ram: "memory", softhsm: "softhsm2",
}));

// Words and numbers are terms. CKR_PIN_LOCKED is one term, and --pin-file is two.
const words = (text) => (text.toLowerCase().match(/\w+/g) ?? []).map((word) => LONG_FORMS.get(word) ?? word);

function indexOf(documents) {
  return lunr(function () {
    this.field("title", { boost: 3 });
    this.field("headings", { boost: 2 });
    this.field("text");
    documents.forEach(({ title, headings, text }, id) =>
      this.add({ id, title: words(title), headings: words(headings), text: words(text) }),
    );
  });
}

// The score of each document that has one of the terms. One that has more of them counts much more.
function scores(index, terms) {
  const found = index.query((query) => query.term(terms, { usePipeline: false }));
  const coverage = (hit) => Object.keys(hit.matchData.metadata).length / terms.length;
  return new Map(found.map((hit) => [Number(hit.ref), hit.score * coverage(hit)]));
}

// Returns a function from a question to pages, the best first, each with its best section.
function searchIn(pages) {
  const sections = pages.flatMap((page) => page.sections.map((section) => ({ page, ...section })));
  const ofSections = indexOf(sections.map(({ heading, text }) => ({ title: "", headings: heading, text })));
  const ofPages = indexOf(
    pages.map(({ title, sections }) => ({
      title,
      headings: sections.map((section) => section.heading).join(" "),
      text: sections.map((section) => section.text).join(" "),
    })),
  );
  const pipeline = new lunr.Pipeline();
  pipeline.add(lunr.stopWordFilter, lunr.stemmer);
  return (question) => {
    const terms = [...new Set(words(question).flatMap((word) => pipeline.runString(word)))];
    if (terms.length === 0) return [];
    const best = new Map();
    for (const [id, score] of scores(ofSections, terms)) {
      const section = sections[id];
      if (score > (best.get(section.page)?.score ?? 0)) best.set(section.page, { section, score });
    }
    return [...scores(ofPages, terms)]
      .map(([id, score]) => {
        const page = pages[id];
        const hit = best.get(page) ?? { section: page.sections[0], score: 0 };
        return { page, section: hit.section, terms, score: page.weight * (score + hit.score) };
      })
      .sort((one, other) => other.score - one.score)
      .slice(0, MAX_RESULTS);
  };
}

// From the start of the first sentence that has one of the terms.
function excerpt(text, terms) {
  const sentences = text.split(/(?<=[.?:]) /);
  const hasTerm = (sentence) => words(sentence).some((word) => terms.some((term) => word.startsWith(term)));
  const rest = sentences.slice(Math.max(0, sentences.findIndex(hasTerm))).join(" ");
  return rest.length > EXCERPT_CHARS ? rest.slice(0, EXCERPT_CHARS).replace(/\S*$/, "…") : rest;
}

function showResults(place, question, results) {
  const add = (parent, tag, properties) => Object.assign(parent.appendChild(document.createElement(tag)), properties);
  place.replaceChildren();
  add(place, "h1", { textContent: `${results.length ? "Results" : "No results"} for “${question}”` });
  const list = add(place, "ul", { className: "search" });
  for (const { page, section, terms } of results) {
    const item = add(list, "li");
    add(item, "a", {
      href: page.url + section.anchor,
      textContent: section.anchor ? `${page.title} › ${section.heading}` : page.title,
    });
    add(item, "p", { className: "context", textContent: excerpt(section.text, terms) });
  }
}

document.addEventListener("DOMContentLoaded", () => {
  const search = searchIn(PAGES);
  const field = document.querySelector(".sidebar-search");
  const answer = () => showResults(document.getElementById("search-results"), field.value, search(field.value));
  field.value = new URLSearchParams(location.search).get("q") ?? "";
  answer();
  // Loading the page again would build the index again.
  field.form.addEventListener("submit", (event) => {
    event.preventDefault();
    history.replaceState(null, "", "?" + new URLSearchParams({ q: field.value }));
    answer();
  });
});
