"""Sphinx's configuration for bin/docs. The pages stay plain Markdown: the navigation is derived from docs/README.md."""
import html
import json
import os
import re
from pathlib import Path

from docutils import nodes
from pygments.lexers.special import TextLexer

DOCS = Path(__file__).parent
REPOSITORY = DOCS.parent
INDEX = DOCS / "README.md"

# The part for developers and reviewers, and the pages that only list others.
NOT_SEARCHED = re.compile(r"CONTRIBUTING|CHANGELOG|docs/(architecture|(adr|fips|internals)/.*|(|advanced/|operate/|reference/)README)")
# These mention nearly every subject, so a guide with the same words comes first.
FOR_LOOK_UP = re.compile(r"README|SECURITY|docs/(known-issues|glossary|reference/.*)")
LOOK_UP_WEIGHT = 0.6
searched = []

project = "Craton HSM"
root_doc = "README"
include_patterns = ["*.md", "docs/**.md"]
exclude_patterns = [each.name for each in REPOSITORY.iterdir() if each.is_dir() and each != DOCS]
extensions = ["myst_parser", "sphinx_copybutton"]
myst_heading_anchors = 4
highlight_language = "none"
smartquotes = False  # they would turn --option into a dash

html_theme = "furo"
html_title = project
html_static_path = [os.environ["CRATON_MERMAID"], "/usr/share/javascript/lunr/lunr.min.js", "theme"]
templates_path = ["templates"]
html_copy_source = False
html_show_copyright = False
html_use_index = False
html_css_files = ["site.css"]
html_favicon = "../ops/console/src/main/resources/io/craton/hsm/ops/console/page/icon.svg"
html_theme_options = {"light_css_variables": {"color-brand-primary": "#0b5cad", "color-brand-content": "#0b5cad"}}


def toctree(pages, caption=""):
    options = ":hidden:\n" + (f":caption: {caption}\n" if caption else "")
    return "\n```{toctree}\n" + options + "\n" + "\n".join(pages) + "\n```\n"


def sections(index):
    """The headings of an index page, each with the pages that it links to. The text below the title has no heading."""
    for part in re.split(r"(?m)^(?=## )", index.read_text()):
        links = re.findall(r"]\(([^)#:]+\.md)[)#]", part)
        yield part.partition("\n")[0][3:] if part.startswith("## ") else "", [(index.parent / link).resolve() for link in links]


def index_of(page):
    """The nearest README.md above a page."""
    found = (each / "README.md" for each in page.parents if each.is_relative_to(DOCS))
    return next((each for each in found if each != page and each.exists()), INDEX)


def navigation():
    """A group for each heading of the index. The README.md of a directory adds its pages to its group."""
    seen = {REPOSITORY / "README.md", INDEX}
    in_index = {page for _, pages in sections(INDEX) for page in pages}

    def group(index, caption, links):
        pages = [page for page in dict.fromkeys(links) if page not in seen
                 and (index_of(page) == index or (index_of(page) == INDEX and page not in in_index))]
        seen.update(pages)
        text = toctree((str(page.relative_to(REPOSITORY).with_suffix("")) for page in pages), caption) if pages else ""
        for inner in (page for page in pages if page.name == "README.md"):
            name = caption if index == INDEX else f"{caption} / {title_of(inner)}"
            text += "".join(group(inner, f"{name} / {heading}" if heading else name, its) for heading, its in sections(inner))
        return text

    return toctree(["Start here <docs/README>"]) + "".join(group(INDEX, *section) for section in sections(INDEX))


def title_of(page):
    return re.search(r"(?m)^# (.*)", page.read_text())[1]


def collect_for_search(app, tree, name):
    if NOT_SEARCHED.fullmatch(name):
        return
    parts = [{"heading": section[0].astext(),
              "anchor": "#" + section["ids"][0] if isinstance(section.parent, nodes.section) else "",
              "text": " ".join(" ".join(each.astext() for each in section[1:]
                                        if not isinstance(each, (nodes.section, nodes.raw, nodes.comment))).split())}
             for section in tree.findall(nodes.section)]
    searched.append({"url": name + ".html", "title": parts[0]["heading"], "sections": parts,
                     "weight": LOOK_UP_WEIGHT if FOR_LOOK_UP.fullmatch(name) else 1})


def write_search_index(app, failure):
    """Replaces the index of Sphinx's own search with the data for theme/search.js."""
    if not failure:
        pages = json.dumps(sorted(searched, key=lambda page: page["url"]), separators=(",", ":"))
        Path(app.outdir, "searchindex.js").write_text(f"const PAGES = {pages};\n")


def drop_imports(app, failure):
    """Debian's theme imports a style sheet that only Debian's web servers have."""
    if not failure:
        sheet = Path(app.outdir, "_static/styles/furo.css")
        sheet.write_text(re.sub(r"@import [^;]*/javascript/[^;]*;", "", sheet.read_text()))


def prose(owner):
    """The description of a part of an OpenAPI document, as HTML."""
    return re.sub(r"`([^`]*)`", r"<code>\1</code>", html.escape(owner.get("description", ""))).replace("\n", " ")


def type_of(schema):
    if "$ref" in schema:
        name = schema["$ref"].split("/")[-1]
        return f'<a href="#schema-{name}">{name}</a>'
    if "items" in schema:
        return "list of " + type_of(schema["items"])
    if schema.get("additionalProperties"):
        return "map of " + type_of(schema["additionalProperties"])
    return " | ".join(schema.get("enum", [])) or schema.get("format") or schema.get("type", "any")


def details(summary, owner, rows, anchor=""):
    """An entry that unfolds. A row is a name, a schema, whether it is required, and the owner of its description."""
    items = "".join(
        f"<li><code>{name}</code> ({type_of(schema)}{', required' * required}) {prose(described)}</li>"
        for name, schema, required, described in rows)
    text = f'<p id="{anchor}">' if anchor else "<p>"
    return f"<details><summary>{summary}</summary>{text}{prose(owner)}</p><ul>{items}</ul></details>\n"


def operation_details(document, method, path, operation):
    shared = document["components"].get("parameters", {})
    parameters = [shared.get(each.get("$ref", "").split("/")[-1], each) for each in operation.get("parameters", [])]
    rows = [(f"{each['name']} in the {each['in']}", each["schema"], each.get("required", False), each) for each in parameters]
    for name, message in {"body": operation.get("requestBody", {}), **operation["responses"]}.items():
        rows += [(name, body["schema"], False, message) for body in message.get("content", {}).values()]
    return details(f"<code>{operation['operationId']}</code> {html.escape(operation['summary'])}",
                   {"description": f"`{method.upper()} {path}`. {operation.get('description', '')}"}, rows)


def api_reference(file):
    """The routes and schemas of an OpenAPI document, for a page that has the line <!-- openapi: FILE -->."""
    document, text = json.loads(file.read_text()), "## All operations\n"
    for tag in document["tags"]:
        text += f"\n**{tag['name']}**\n\n" + "".join(
            operation_details(document, method, path, operation)
            for path, methods in document["paths"].items()
            for method, operation in methods.items() if tag["name"] in operation["tags"])
    text += "\n## All schemas\n\n"
    for name, schema in document["components"]["schemas"].items():
        required = schema.get("required", [])
        rows = [(field, each, field in required, each) for field, each in schema.get("properties", {}).items()]
        text += details(f"<code>{name}</code> {type_of(schema)}", schema, rows, "schema-" + name)
    return text


def prepare(app, name, source):
    page = REPOSITORY / name
    source[0] = re.sub(r"(?m)^<!-- openapi: (\S+) -->$", lambda line: api_reference(page.with_name(line[1])), source[0])
    text, charts = re.subn(r"(?ms)^```mermaid\n(.*?)^```$", r'<pre class="mermaid">\n\1</pre>', source[0])
    if charts:
        text += f'\n<script src="{"../" * name.count("/")}_static/mermaid.min.js"></script>\n'
    if name == root_doc:
        text += navigation()
    source[0] = text


def add_storage(app, name, template, context, tree):
    """The theme uses localStorage before it loads html_js_files."""
    script = context["pathto"]("_static/site-storage.js", 1)
    context["metatags"] = context.get("metatags", "") + f'<script src="{script}"></script>'


def setup(app):
    app.connect("build-finished", drop_imports)
    app.connect("doctree-resolved", collect_for_search)
    app.connect("build-finished", write_search_index)
    for language in ("haproxy", "hcl", "hocon", "nft"):  # unknown to Pygments
        app.add_lexer(language, TextLexer)
    app.connect("source-read", prepare)
    app.connect("html-page-context", add_storage)
