@import gg.jte.Content
@import io.craton.hsm.ops.console.page.Documentation
@import io.craton.hsm.ops.console.page.Frame
@import io.craton.hsm.ops.console.page.Frame.Section
@import java.util.List
@import java.util.Map
@param Frame frame
@param String lead = ""
@param List<String> parents = java.util.List.of()
@param String searched = ""
@param Content badges = null
@param Content actions = null
@param Content content
<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<meta name="htmx-config" content='{"allowEval":false,"includeIndicatorStyles":false,"selfRequestsOnly":true,"historyCacheSize":0}'>
<title>${frame.title()} · ${frame.cluster()} · Craton HSM</title>
<link rel="icon" href="${frame.assets().address("icon.svg")}">
<link rel="stylesheet" href="${frame.assets().address("console.css")}">
<script src="${frame.assets().address("htmx.js")}" defer></script>
<script src="${frame.assets().address("console.js")}" defer></script>
</head>
<body>
<a class="skip" href="#main">Skip to content</a>
<header class="top">
  <button type="button" class="icon menu" id="menu" aria-label="Menu" aria-controls="nav" aria-expanded="false"><svg viewBox="0 0 16 16" aria-hidden="true">
    <path d="M2 4h12M2 8h12M2 12h12"/></svg></button>
  <a class="brand" href="/"><span class="mark" aria-hidden="true"></span>Craton HSM</a>
  <span class="where">${frame.cluster()} <span class="muted">on ${frame.node()}</span></span>
  <form class="find" role="search" aria-label="Whole cluster" method="get" action="/search">
    @template.ui.icon(name = "search")
    <input id="find" type="search" name="q" value="${searched}" aria-label="Find keys, applications and operators"
        placeholder="Find keys, applications and operators" aria-keyshortcuts="Control+K" maxlength="256" autocomplete="off"
        autocapitalize="off" spellcheck="false">
    <kbd class="wide-only" aria-hidden="true">Ctrl K</kbd>
  </form>
  <button type="button" class="plain zone" command="show-modal" commandfor="time-zone"
      aria-haspopup="dialog"><span class="unseen">Time zone: </span>${frame.times().zone().getId()}</button>
  <div class="actions who">
    <button type="button" class="plain opens"
        popovertarget="account">@template.ui.icon(name = "operators")<span class="unseen">Account:
      </span><span class="name">${frame.operator().id().name()}</span></button>
    <div id="account" popover>
      <p class="muted small">Signed in as ${frame.operator().id().name()}, through ${frame.operator().id().provider()}</p>
      <button type="button" command="show-modal" commandfor="time-zone" aria-haspopup="dialog">Time zone</button>
      <button type="button" command="show-modal" commandfor="shortcuts" aria-haspopup="dialog">Keyboard shortcuts</button>
      @template.ui.action(frame = frame, label = "Sign out", action = "/sign-out")
    </div>
  </div>
</header>
<nav id="nav" aria-label="Pages">
  <div>
    @for(Map.Entry<String, List<Section>> group : frame.sections().entrySet())
      @if(!group.getKey().isEmpty())<p>${group.getKey()}</p>@endif
      <ul>
        @for(Section section : group.getValue())
          <li><a href="${section.path()}" data-key="${section.key()}"
              aria-current="${section == frame.section() ? "page" : null}">@template.ui.icon(name = section.icon())${section.title()}</a><span class="count"
              data-count="${section.path()}" hidden></span></li>
        @endfor
      </ul>
    @endfor
    <ul class="help"><li><a href="${Documentation.PREFIX}" target="_blank" rel="noopener">@template.ui.icon(name = "documentation")Documentation</a></li></ul>
  </div>
</nav>
<main id="main" tabindex="-1">
  <div class="heading">
    <nav class="crumbs" aria-label="Breadcrumb">
      <ol>
        !{List<String> trail = frame.trail(parents);}
        @for(int i = 0; i + 1 < trail.size(); i += 2)<li><a href="${trail.get(i)}">${trail.get(i + 1)}</a></li>@endfor
        <li aria-current="page">${frame.title()}</li>
      </ol>
    </nav>
    @template.ui.cli(command = frame.commandLine())
    <div class="title">
      <h1>${frame.title()}</h1>
      @if(badges != null)${badges}@endif
    </div>
    @if(actions != null)<div class="row">${actions}</div>@endif
    @if(!lead.isEmpty())
      <p class="muted">${lead} <a href="${Documentation.address(frame.section().guide())}" target="_blank" rel="noopener">Learn more</a></p>
    @endif
  </div>
  @if(frame.notice().isPresent())
    @template.ui.notice(notice = frame.notice().get())
  @endif
  ${content}
</main>
<p id="said" class="unseen" role="status"></p>
@template.preferences(frame = frame)
</body>
</html>
