<%-- The fields that describe a credential of an application. --%>
@import java.util.List
@import java.util.stream.Stream
@param List<String> issuers
@param boolean isNew = false
!{List<String> kinds = List.of("cn", "Common name of its certificate", "subject", "Subject of its certificate", "jwt", "Claims of its JWTs",
    "user", "Unix user on a node's machine", "group", "Unix group on a node's machine");}
@template.ui.select(label = "Identified by", name = "kind",
    options = isNew ? Stream.concat(Stream.of("new", "A new certificate, API token or access key"), kinds.stream()).toList() : kinds)
<div data-when="kind=cn">@template.ui.field(label = "Common name", name = "cn")</div>
<div data-when="kind=subject">@template.ui.field(label = "Subject", name = "subject", placeholder = "CN=web,O=Example")</div>
@if(issuers.isEmpty())
  <p data-when="kind=jwt"><a href="/jwt-issuers">Add a JWT issuer</a> first.</p>
@else
  <div data-when="kind=jwt">@template.ui.select(label = "JWT issuer", name = "jwt", options = issuers)</div>
  <div data-when="kind=jwt">@template.ui.field(label = "Claims", name = "claims", type = "textarea", placeholder = "sub=system:serviceaccount:shop:web",
      hint = "One NAME=VALUE on each line. A JWT must have all of them. End a value with * to match its beginning.")</div>
@endif
<div data-when="kind=user">@template.ui.field(label = "User", name = "user", hint = "A name or a numeric ID.")</div>
<div data-when="kind=group">@template.ui.field(label = "Group", name = "group")</div>
