// Takes the place of the theme's script, which Debian ships in a form that browsers cannot run.
"use strict";

// Folds the groups of the navigation, except those of the current page. The caption "A / B" puts B into A.
function foldNavigation(tree) {
  const groups = new Map();
  for (const caption of tree.querySelectorAll(".caption")) {
    const pages = caption.nextElementSibling;
    let parent = tree;
    let path = "";
    for (const name of caption.textContent.split(" / ")) {
      path += "/" + name;
      if (!groups.has(path)) {
        const group = parent.appendChild(document.createElement("details"));
        group.appendChild(document.createElement("summary")).textContent = name;
        groups.set(path, group);
      }
      parent = groups.get(path);
      parent.open ||= pages.classList.contains("current");
    }
    parent.append(pages);
    caption.remove();
  }
  tree.querySelector(".current-page > a")?.scrollIntoView({ block: "nearest", behavior: "instant" });
}

foldNavigation(document.querySelector(".sidebar-tree"));
