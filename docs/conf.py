"""Sphinx's configuration for bin/docs. The pages stay plain Markdown: the navigation is derived from docs/README.md."""
import os
import re
from pathlib import Path

from pygments.lexers.special import TextLexer

DOCS = Path(__file__).parent
REPOSITORY = DOCS.parent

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
html_static_path = [os.environ["CRATON_MERMAID"], "theme"]
html_copy_source = False
html_show_copyright = False
html_use_index = False
html_css_files = ["site.css"]
html_favicon = "../ops/console/src/main/resources/io/craton/hsm/ops/console/page/icon.svg"
html_theme_options = {"light_css_variables": {"color-brand-primary": "#0b5cad", "color-brand-content": "#0b5cad"}}


def toctree(pages, caption=""):
    options = ":hidden:\n:glob:\n" + (f":caption: {caption}\n" if caption else "")
    return "\n```{toctree}\n" + options + "\n" + "\n".join(pages) + "\n```\n"


def is_nested(page):
    """The pages of a directory with a README.md are listed below that page."""
    return page.name != "README.md" and page.parent not in (DOCS, REPOSITORY) and page.with_name("README.md").exists()


def navigation():
    """One group for each heading of the index, with the pages that are first mentioned below it."""
    seen, text = {REPOSITORY / "README.md"}, toctree(["All pages <docs/README>"])
    for level, heading, body in re.findall(r"(?ms)^(###?) (.*?)$(.*?)(?=^#|\Z)", (DOCS / "README.md").read_text()):
        if level == "##":
            part = heading
        caption = part if level == "##" else f"{part} / {heading}"
        links = dict.fromkeys((DOCS / link).resolve() for link in re.findall(r"]\(([^)#:]+\.md)\)", body))
        pages = [page for page in links if page not in seen and not is_nested(page)]
        seen.update(pages)
        text += toctree((str(page.relative_to(REPOSITORY).with_suffix("")) for page in pages), caption) if pages else ""
    return text


def drop_imports(app, failure):
    """Debian's theme imports a style sheet that only Debian's web servers have."""
    if not failure:
        sheet = Path(app.outdir, "_static/styles/furo.css")
        sheet.write_text(re.sub(r"@import [^;]*/javascript/[^;]*;", "", sheet.read_text()))


def prepare(app, name, source):
    text, charts = re.subn(r"(?ms)^```mermaid\n(.*?)^```$", r'<pre class="mermaid">\n\1</pre>', source[0])
    if charts:
        text += f'\n<script src="{"../" * name.count("/")}_static/mermaid.min.js"></script>\n'
    if name == root_doc:
        text += navigation()
    elif name.endswith("/README") and name != "docs/README":
        text += toctree(["*"])
    source[0] = text


def add_storage(app, name, template, context, tree):
    """The theme uses localStorage before it loads html_js_files."""
    script = context["pathto"]("_static/site-storage.js", 1)
    context["metatags"] = context.get("metatags", "") + f'<script src="{script}"></script>'


def setup(app):
    app.connect("build-finished", drop_imports)
    for language in ("haproxy", "hcl", "hocon", "nft"):  # unknown to Pygments
        app.add_lexer(language, TextLexer)
    app.connect("source-read", prepare)
    app.connect("html-page-context", add_storage)
