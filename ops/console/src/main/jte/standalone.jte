@import gg.jte.Content
@import io.craton.hsm.ops.console.page.Assets
@import java.util.Optional
@param String title
@param String cluster
@param String node
@param Assets assets
@param Optional<String> problem
@param String redirectTo = ""
@param Content content
<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
@if(!redirectTo.isEmpty())
<meta http-equiv="refresh" content="${"0; url=" + redirectTo}">
@endif
<title>${title} · ${cluster} · Craton HSM</title>
<link rel="icon" href="${assets.address("icon.svg")}">
<link rel="stylesheet" href="${assets.address("console.css")}">
<script src="${assets.address("console.js")}" defer></script>
</head>
<body class="alone">
<main class="card sign-in">
  <p class="brand"><span class="mark" aria-hidden="true"></span>Craton HSM</p>
  <h1>${title}</h1>
  <p class="muted">Cluster ${cluster}, node ${node}</p>
  @if(problem.isPresent())
    <div class="notice bad" role="alert"><strong>${problem.get()}</strong></div>
  @endif
  ${content}
</main>
</body>
</html>
