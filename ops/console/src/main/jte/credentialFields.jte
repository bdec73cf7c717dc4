<%-- The fields that describe a credential of an application. --%>
@import java.util.List
@param boolean isNew = false
@template.ui.select(label = "Identified by", name = "kind", options = List.of("cn", "Common name of its certificate", "subject", "Subject of its certificate", "user", "Unix user on a node's machine", "group", "Unix group on a node's machine"))
<div data-when="kind=cn">@template.ui.field(label = "Common name", name = "cn", hint = isNew ? "Leave it empty if it is the name of the application." : "")</div>
<div data-when="kind=subject">@template.ui.field(label = "Subject", name = "subject", placeholder = "CN=web,O=Example")</div>
<div data-when="kind=user">@template.ui.field(label = "User", name = "user", hint = "A name or a numeric ID.")</div>
<div data-when="kind=group">@template.ui.field(label = "Group", name = "group")</div>
