<%-- The fields that describe a credential of an application. --%>
@import java.util.List
@import java.util.stream.Stream
@param List<String> issuers
@param boolean isNew = false
!{List<String> kinds = List.of("cn", "Common name of its certificate", "subject", "Subject of its certificate", "jwt", "Claims of its JWTs",
    "user", "Unix user on a node's machine", "group", "Unix group on a node's machine");}
@template.ui.select(label = "Identified by", name = "kind",
    options = isNew ? Stream.concat(Stream.of("new", "A new certificate, API token or access key"), kinds.stream()).toList() : kinds)
@template.ui.field(when = "kind=cn", label = "Common name", name = "cn")
@template.ui.field(when = "kind=subject", label = "Subject", name = "subject", placeholder = "CN=web,O=Example")
@if(issuers.isEmpty())
  <p data-when="kind=jwt"><a href="/jwt-issuers">Add a JWT issuer</a> first.</p>
@else
  <div data-when="kind=jwt">@template.ui.select(label = "JWT issuer", name = "jwt", options = issuers)</div>
  @template.ui.field(when = "kind=jwt", label = "Claims", name = "claims", type = "textarea", placeholder = "sub=system:serviceaccount:shop:web",
      hint = "One NAME=VALUE on each line. A JWT must have all of them. End a value with * to match its beginning.")
@endif
@template.ui.field(when = "kind=user", label = "User", name = "user", hint = "A name or a numeric ID.")
@template.ui.field(when = "kind=group", label = "Group", name = "group")
