@import gg.jte.Content
@import io.craton.hsm.ops.console.page.Documentation
@import io.craton.hsm.ops.console.page.Frame
@import io.craton.hsm.ops.console.page.Frame.Section
@import java.util.List
@import java.util.Map
@param Frame frame
@param String lead = ""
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
  <button type="button" class="icon menu" id="menu" aria-label="Menu" aria-controls="nav" aria-expanded="false"><svg viewBox="0 0 16 16" aria-hidden="true"><path d="M2 4h12M2 8h12M2 12h12"/></svg></button>
  <a class="brand" href="/"><span class="mark" aria-hidden="true"></span>Craton HSM</a>
  <span class="where">${frame.cluster()} <span class="muted">on ${frame.node()}</span></span>
  <button type="button" class="plain zone" command="show-modal" commandfor="time-zone" aria-haspopup="dialog"><span class="unseen">Time zone: </span>${frame.times().zone().getId()}</button>
  <div class="actions who">
    <button type="button" class="plain opens" popovertarget="account"><span class="unseen">Account: </span><span class="name">${frame.operator().id().name()}</span></button>
    <div id="account" popover>
      <p class="muted small">Signed in as ${frame.operator().id().toString()}</p>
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
          <li><a href="${section.path()}" data-key="${section.key()}" aria-current="${section == frame.section() ? "page" : null}">${section.title()}</a></li>
        @endfor
      </ul>
    @endfor
    <ul><li><a href="${Documentation.PREFIX}" target="_blank" rel="noopener">Documentation</a></li></ul>
  </div>
</nav>
<main id="main" tabindex="-1">
  <div class="heading">
    <div>
      <h1>${frame.title()}</h1>
      @if(!lead.isEmpty())<p class="muted">${lead}</p>@endif
    </div>
    @template.ui.cli(command = frame.commandLine())
    @if(actions != null)<div class="row">${actions}</div>@endif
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
