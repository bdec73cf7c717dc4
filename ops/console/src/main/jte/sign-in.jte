@import io.craton.hsm.auth.Operator
@import io.craton.hsm.ops.console.page.Assets
@import java.util.List
@import java.util.Optional
@param String cluster
@param String node
@param Assets assets
@param Optional<String> problem
@param List<String> passwords
@param List<String> openId
@param Optional<Operator> certificate
@param boolean certificateRefused
@param String formToken
@template.standalone(title = "Sign in", cluster = cluster, node = node, assets = assets, problem = problem, content = @`
@if(certificate.isPresent())
  <form class="fields" method="post" action="/sign-in/certificate">
    <p>Your browser presented a client certificate for</p>
    <p class="identity">${certificate.get().id().name()}</p>
    <input type="hidden" name="form-token" value="${formToken}">
    <button type="submit" autofocus>Sign in as ${certificate.get().id().name()}</button>
  </form>
@elseif(certificateRefused)
  <div class="notice bad" role="status">
    <strong>Your client certificate was rejected</strong>
    <p>Check that it is the right certificate. To choose another one, close the browser and open this page again.</p>
  </div>
@endif
@for(String provider : openId)
  <form method="post" action="${"/sign-in/oidc/" + provider}">
    <input type="hidden" name="form-token" value="${formToken}">
    <button type="submit" class="quiet">Sign in with ${provider}</button>
  </form>
@endfor
<form class="fields" method="post" action="/sign-in/password">
  <h2>Name and password</h2>
  <input type="hidden" name="form-token" value="${formToken}">
  @if(passwords.size() == 1)
    <input type="hidden" name="provider" value="${passwords.get(0)}">
  @else
    <div>
      <label for="provider">Identity provider</label>
      <select id="provider" name="provider">
        @for(String provider : passwords)
          <option value="${provider}">${provider}</option>
        @endfor
      </select>
    </div>
  @endif
  <div>
    <label for="name">Name</label>
    <input id="name" name="name" autocomplete="username" autocapitalize="none" spellcheck="false" required maxlength="256">
  </div>
  <div>
    <label for="password">Password</label>
    <input id="password" name="password" type="password" autocomplete="current-password" required maxlength="1024">
  </div>
  <button type="submit">Sign in</button>
</form>
@if(certificate.isEmpty() && !certificateRefused)
  <p class="muted small">Your browser presented no client certificate. To sign in with one, import it into the browser, close the browser, and open this
    page again.</p>
@endif
`)
