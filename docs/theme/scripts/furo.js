// Takes the place of the theme's script, which Debian ships in a form that browsers cannot run.
"use strict";

// Folds the groups of the navigation, except those of the current page. The caption "A / B" puts B into A.
function foldNavigation(tree) {
  const groups = new Map();
  for (const caption of tree.querySelectorAll(".caption")) {
    const pages = caption.nextElementSibling;
    let parent = tree;
    for (const name of caption.textContent.split(" / ")) {
      if (!groups.has(name)) {
        const group = parent.appendChild(document.createElement("details"));
        group.appendChild(document.createElement("summary")).textContent = name;
        groups.set(name, group);
      }
      parent = groups.get(name);
      parent.open ||= pages.classList.contains("current");
    }
    parent.append(pages);
    caption.remove();
  }
  tree.querySelector(".current-page > a")?.scrollIntoView({ block: "nearest", behavior: "instant" });
}

// Sphinx gives one score to all pages with any word of the query in any heading, and sorts them by title.
function rankResults(query) {
  const stemmer = new Stemmer();
  const stems = (text) => splitQuery(text.toLowerCase()).map((word) => stemmer.stemWord(word));
  const wanted = stems(query);
  Scorer.score = ([page, title, , , score]) => {
    const words = stems(title);
    const found = wanted.filter((word) => words.includes(word)).length;
    const weight = /^docs\/(adr|internals)\//.test(page) ? 0.2 : 1;
    return weight * (score + 100 * (found / wanted.length) ** 2 + (20 * found) / words.length);
  };
}

foldNavigation(document.querySelector(".sidebar-tree"));
document.addEventListener("DOMContentLoaded", () => {
  if (window.Scorer) rankResults(new URLSearchParams(location.search).get("q") ?? "");
});
