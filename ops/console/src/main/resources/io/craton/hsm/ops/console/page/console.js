// Pages are rendered by the node. This script adds menus, dialogs, shortcuts and live updates.
"use strict";

const byId = (id) => document.getElementById(id);
const say = (text) => byId("said") && (byId("said").textContent = text);
const visible = (root, selector) => [...root.querySelectorAll(selector)].filter((each) => each.checkVisibility());

/** Handles an event for all present and future elements that match the selector. */
function on(type, selector, handle) {
  document.addEventListener(type, (event) => {
    const element = event.target.closest?.(selector);
    if (element) handle(element, event);
  }, true);
}

document.documentElement.classList.add("scripted");

// Time zone. The node formats all times, so it gets the zone in a cookie.

const browserZone = Intl.DateTimeFormat().resolvedOptions().timeZone;

function sendZone() {
  const name = "__Host-craton-zone=";
  const sent = () => document.cookie.split("; ").find((each) => each.startsWith(name)) ?? name + "UTC";
  const before = sent();
  document.cookie = `${name}${localStorage.getItem("zone") || browserZone}; Path=/; Secure; SameSite=Strict; Max-Age=31536000`;
  if (sent() !== before && byId("main")) location.reload();
}

function listZones() {
  const zones = new Set(["UTC", ...Intl.supportedValuesOf("timeZone")]);
  byId("zone").replaceChildren(
    new Option(`Browser's time zone (${browserZone})`, ""), ...[...zones].map((zone) => new Option(zone, zone)));
  byId("zone").value = localStorage.getItem("zone") ?? "";
}

on("submit", "#time-zone form", () => {
  localStorage.setItem("zone", byId("zone").value);
  sendZone();
});
sendZone();

// Navigation on small screens

function showNavigation(open) {
  byId("menu").setAttribute("aria-expanded", String(open));
  byId("nav").classList.toggle("open", open);
}

on("click", "#menu", () => showNavigation(!byId("nav").classList.contains("open")));
on("click", "[data-unfold]", (button) => button.setAttribute("aria-expanded", button.form.classList.toggle("open")));

// Lists

for (const field of document.querySelectorAll(".filters .field :is(input, select)")) {
  field.closest(".field").classList.toggle("used", field.value !== "");
}
on("formdata", ".filters", (_, event) => {
  const size = new URLSearchParams(location.search).get("size");
  if (size) event.formData.set("size", size);
});

const picked = () => [...document.querySelectorAll(".pick:checked")];

function showSelection() {
  const bar = document.querySelector(".bulk");
  if (!bar) return;
  const names = picked().map((box) => box.dataset.name);
  bar.hidden = names.length === 0;
  bar.querySelector("[role=status]").textContent = `${names.length} selected`;
  bar.querySelectorAll(".picked").forEach((old) => old.remove());
  for (const title of bar.querySelectorAll("dialog h2")) {
    title.after(Object.assign(document.createElement("p"), { className: "picked", textContent: names.join(", ") }));
  }
}

on("change", ".pick", showSelection);
// Browsers restore checkboxes when the operator goes back.
addEventListener("pageshow", showSelection);
on("click", "[data-pick]", (button) => {
  if (button.dataset.pick === "none") picked()[0].focus();
  document.querySelectorAll(".pick").forEach((box) => (box.checked = button.dataset.pick === "all"));
  showSelection();
});
on("formdata", ".bulk form", (_, event) => picked().forEach((box) => event.formData.append("item[]", box.value)));

// Counts in the navigation

async function showCounts() {
  if (document.hidden || !byId("nav")) return;
  // Sent as a poll, which does not keep the sign-in alive. Without an answer, no outdated number stays.
  const counts = await fetch("/counts?follow=yes", { headers: { "HX-Request": "true" }, signal: AbortSignal.timeout(25_000) })
    .then((response) => response.json())
    .catch(() => ({}));
  for (const badge of document.querySelectorAll("[data-count]")) {
    const { number = 0, words = "", tone = "" } = counts[badge.dataset.count] ?? {};
    Object.assign(badge, { hidden: number === 0, className: `count pill ${tone}` });
    badge.replaceChildren(number, Object.assign(document.createElement("span"), { className: "unseen", textContent: ` ${words}` }));
  }
}

showCounts();
setInterval(showCounts, 30_000);
document.addEventListener("visibilitychange", showCounts);

// Menus and dialogs

const openerOf = (menu) => document.querySelector(`[popovertarget="${menu.id}"]`);

on("beforetoggle", "[popover]", (menu, event) => {
  if (event.target !== menu || event.newState !== "open") return;
  const button = openerOf(menu).getBoundingClientRect();
  const page = document.documentElement;
  const below = button.bottom < page.clientHeight * 0.65;
  const leftwards = button.right > page.clientWidth / 2;
  Object.assign(menu.style, {
    margin: "0",
    top: below ? `${button.bottom + 4}px` : "auto",
    bottom: below ? "auto" : `${page.clientHeight - button.top + 4}px`,
    left: leftwards ? "auto" : `${button.left}px`,
    right: leftwards ? `${page.clientWidth - button.right}px` : "auto",
  });
});
on("toggle", "[popover]", (menu, event) => {
  if (event.target === menu && event.newState === "open") visible(menu, "a, button, input")[0]?.focus();
});

function openDialog(dialog, button) {
  const menu = button?.closest("[popover]");
  if (menu) {
    // A dialog inside a closed menu would be hidden with it. Closing the dialog returns the focus to the opener.
    if (menu.contains(dialog)) document.body.append(dialog);
    menu.hidePopover();
    openerOf(menu).focus();
  }
  if (dialog.id === "time-zone") listZones();
  if (dialog.id === "shortcuts") byId("shortcuts-on").checked = !localStorage.getItem("no-shortcuts");
  dialog.querySelectorAll("form").forEach(showRelevantFields);
  dialog.showModal();
  (visible(dialog, "input, select, textarea")[0] ?? dialog.querySelector(".buttons button"))?.focus();
}

on("click", "button[commandfor]", (button, event) => {
  event.preventDefault();
  const dialog = byId(button.getAttribute("commandfor"));
  if (button.getAttribute("command") === "close") dialog.close();
  else openDialog(dialog, button);
});
on("close", "dialog", (dialog) => {
  // A closed dialog must not keep PINs or private keys.
  dialog.querySelector("form[method=post]")?.reset();
  dialog.querySelector(".problem")?.remove();
});

// Copying, saving and loading text

on("click", "[data-copy]", async (button) => {
  try {
    await navigator.clipboard.writeText(button.dataset.copy);
  } catch {
    prompt("Copy this text:", button.dataset.copy);
    return;
  }
  button.classList.add("copied");
  say("Copied");
  setTimeout(() => {
    button.classList.remove("copied");
    say("");
  }, 2000);
});
on("click", "[data-save]", (button) => {
  const content = button.dataset.base64
    ? Uint8Array.from(atob(button.dataset.base64), (character) => character.charCodeAt(0))
    : button.closest(".text").querySelector("pre").textContent;
  const href = URL.createObjectURL(new Blob([content], { type: "application/octet-stream" }));
  Object.assign(document.createElement("a"), { href, download: button.dataset.save }).click();
  URL.revokeObjectURL(href);
});
on("change", "[data-load]", async (input) => {
  if (input.files.length) byId(input.dataset.load).value = await input.files[0].text();
});
on("change", "[data-encode]", async (input) => {
  const [file] = input.files;
  const fits = file && file.size <= input.dataset.maxBytes;
  input.setCustomValidity(fits ? "" : `Choose a file of at most ${input.dataset.maxBytes / 1024} KiB.`);
  byId(input.dataset.encode).value = fits ? btoa(String.fromCharCode(...new Uint8Array(await file.arrayBuffer()))) : "";
});

// Forms

/** An element with data-when="type=rsa,ec" is shown and sent only while the field "type" has one of these values. */
function showRelevantFields(form) {
  for (const part of form.querySelectorAll("[data-when]")) {
    const [name, values] = part.dataset.when.split("=");
    part.hidden = !new FormData(form).getAll(name).some((value) => values.split(",").includes(value));
    part.querySelectorAll("input, select, textarea").forEach((field) => (field.disabled = !!field.closest("[hidden]")));
  }
}

function showProblem(form, title, detail, tone = "bad") {
  form.querySelector(".problem")?.remove();
  const problem = Object.assign(document.createElement("div"), { className: `notice ${tone} problem`, role: "alert", tabIndex: -1 });
  problem.append(
    Object.assign(document.createElement("strong"), { textContent: title }),
    Object.assign(document.createElement("p"), { textContent: detail }));
  const heading = form.querySelector(":scope > h2, :scope > h3");
  if (heading) heading.after(problem);
  else form.prepend(problem);
  problem.focus();
}

function showPage(html) {
  const page = new DOMParser().parseFromString(html, "text/html");
  document.querySelectorAll("dialog[open]").forEach((dialog) => dialog.close());
  document.title = page.title;
  byId("main").replaceWith(page.getElementById("main"));
  byId("main").focus();
  scrollTo(0, 0);
  showCounts();
}

/** Sends a form without leaving the page, so that a rejected form keeps its input. */
async function send(form, submitter) {
  const response = await fetch(submitter?.getAttribute("formaction") ?? form.getAttribute("action"), {
    method: "POST",
    headers: { "X-Console-Form": "1" },
    body: new URLSearchParams(new FormData(form, submitter)),
    signal: AbortSignal.timeout(120_000),
  });
  const type = response.headers.get("Content-Type") ?? "";
  if (type.startsWith("text/html")) return showPage(await response.text());
  if (!type.startsWith("application/json")) return showProblem(form, "The request failed", await response.text());
  const result = await response.json();
  if (result.next) location.assign(result.next);
  else showProblem(form, result.title, result.detail, result.tone);
  return result.next;
}

on("submit", "body:not(.alone) form[method=post]", async (form, event) => {
  if (form.matches(".action, [data-native]")) return;
  event.preventDefault();
  if (form.ariaBusy === "true") return;
  form.ariaBusy = "true";
  try {
    // Stays busy while the next page loads, so that a second click does not repeat the change.
    if (await send(form, event.submitter)) return;
  } catch {
    showProblem(form, "No answer from the node", "The change may have been made. Check before you try again.");
  }
  form.ariaBusy = "false";
});
addEventListener("pageshow", (event) => event.persisted && location.reload());
on("input", "[data-expect]", (input) =>
  input.setCustomValidity(input.value === input.dataset.expect ? "" : `Type ${input.dataset.expect} to confirm.`));
on("change", "form", showRelevantFields);
document.querySelectorAll("form:has([data-when])").forEach(showRelevantFields);

// Keyboard

function moveFocus(items, current, step) {
  items.at(current < 0 ? Math.min(step, 0) : (current + step) % items.length)?.focus();
}

function moveToRow(step) {
  const rows = visible(byId("main"), "tbody tr");
  rows.forEach((row) => (row.tabIndex = -1));
  const targets = rows.map((row) => visible(row, "a, button:not([data-copy])")[0] ?? row);
  moveFocus(targets, rows.findIndex((row) => row.contains(document.activeElement)), step);
}

let goPressedAt = -Infinity;

function shortcut(event) {
  const going = event.timeStamp - goPressedAt < 2000;
  goPressedAt = event.key === "g" ? event.timeStamp : -Infinity;
  if (going) document.querySelector(`#nav a[data-key="${CSS.escape(event.key)}"]`)?.click();
  else if (event.key === "?") openDialog(byId("shortcuts"));
  else if (event.key === "/") visible(byId("main"), "[role=search] :is(input, select)")[0]?.focus();
  else if (event.key === "j" || event.key === "k") moveToRow(event.key === "j" ? 1 : -1);
  else return;
  event.preventDefault();
}

on("keydown", "body:not(.alone)", (_, event) => {
  if ((event.ctrlKey || event.metaKey) && event.key === "k") {
    byId("find").focus();
    byId("find").select();
    event.preventDefault();
  }
  if (event.ctrlKey || event.metaKey || event.altKey || document.querySelector("dialog[open]")) return;
  // For a moment after a dialog has closed, its hidden field still has the focus.
  const isTyping = event.target.matches("input:not(.pick), select, textarea") && event.target.checkVisibility();
  const menu = event.target.closest("[popover]");
  if (menu && (event.key === "ArrowDown" || event.key === "ArrowUp")) {
    const items = visible(menu, "a, button, input");
    moveFocus(items, items.indexOf(event.target), event.key === "ArrowDown" ? 1 : -1);
    event.preventDefault();
  } else if (event.key === "Escape" && byId("nav").classList.contains("open")) {
    showNavigation(false);
    byId("menu").focus();
  } else if (!menu && !isTyping && !localStorage.getItem("no-shortcuts")) {
    shortcut(event);
  }
});
on("change", "#shortcuts-on", (box) => localStorage.setItem("no-shortcuts", box.checked ? "" : "true"));

// Dashboard

/** Runs a replacement of the content of a region, and keeps the keyboard focus on the link at the same position. */
function keepingFocus(region, replace) {
  const position = visible(region, "a").indexOf(document.activeElement);
  replace();
  visible(region, "a")[position]?.focus({ preventScroll: true });
}

on("htmx:beforeSwap", "#trends", (trends, event) => {
  if (!event.detail.shouldSwap) return;
  event.detail.shouldSwap = false;
  keepingFocus(trends, () => (trends.innerHTML = event.detail.serverResponse));
});

const live = byId("live");
if (live) {
  const source = new EventSource("/events");
  const summary = () => live.querySelector("[data-words]")?.dataset.words;
  let shown = "";
  source.addEventListener("status", (event) => {
    live.classList.remove("old");
    byId("stream").hidden = true;
    // Updating would discard text that the operator is selecting.
    if (event.data === shown || (!getSelection().isCollapsed && live.contains(getSelection().anchorNode))) return;
    const before = summary();
    keepingFocus(live, () => (live.innerHTML = shown = event.data));
    // Screen readers announce only changes, not every update.
    if (summary() === before) return;
    say(summary());
    showCounts();
  });
  source.addEventListener("over", () => location.assign("/sign-in"));
  source.addEventListener("error", () => {
    byId("stream").hidden = false;
    live.classList.add("old");
    // The browser reconnects automatically, unless the node replied "not signed in".
    if (source.readyState === EventSource.CLOSED) setTimeout(() => location.reload(), 5000);
  });
}
