@import java.util.List
@import java.util.Map
<%-- The settings of one kind of provider. "values" is empty for a new provider. --%>
@param String type
@param Map<String, String> values
!{boolean isNew = values.isEmpty();}
@if(type.equals("ldap"))
  <div class="fields">
    @template.ui.field(label = "Servers", name = "servers", value = values.getOrDefault("servers", ""), required = true, placeholder = "ldap.example.com:636",
        hint = "HOST:PORT, separated by commas.")
    @template.ui.select(label = "Security", name = "security", options = List.of("ldaps", "LDAPS", "start-tls", "StartTLS"),
        value = values.getOrDefault("security", "ldaps"))
  </div>
  @template.ui.field(label = "Service account", name = "accountDn", value = values.getOrDefault("accountDn", ""), required = true,
      placeholder = "cn=hsm,dc=example,dc=com")
  @template.ui.field(label = "Base DN of people", name = "peopleBase", value = values.getOrDefault("peopleBase", ""), required = true,
      placeholder = "ou=people,dc=example,dc=com")
  @template.ui.field(label = "Base DN of groups", name = "groupsBase", value = values.getOrDefault("groupsBase", ""), required = true,
      placeholder = "ou=groups,dc=example,dc=com")
@else
  @template.ui.field(label = "Issuer", name = "issuer", value = values.getOrDefault("issuer", ""), required = true, placeholder = "https://id.example.com")
  @template.ui.field(label = "Client ID", name = "clientId", value = values.getOrDefault("clientId", ""), required = true)
  @template.ui.field(label = "Redirect address", name = "redirect", value = values.getOrDefault("redirect", ""), required = true,
      hint = "https://CONSOLE/sign-in/oidc/NAME/return, with the name of this provider.")
@endif
@template.ui.field(label = type.equals("ldap") ? "Password of the service account" : "Client secret", name = "secret", type = "password", required = isNew,
    hint = isNew ? "It is never shown again." : "Leave empty to keep it. Required if you change the address, the account or the CAs.")
@template.ui.field(label = "CA certificates of the servers", name = "authorities", type = "pem", required = isNew && type.equals("ldap"),
    hint = !isNew ? "Leave empty to keep them." : type.equals("ldap") ? "" : "Leave empty to use those of the system.")
<details>
  <summary>${type.equals("ldap") ? "Attributes" : "Claims"}</summary>
  <div class="fields">
    @if(type.equals("ldap"))
      @template.ui.field(label = "Name attribute", name = "nameAttribute", value = values.getOrDefault("nameAttribute", "uid"))
      @template.ui.field(label = "Object class of people", name = "objectClass", value = values.getOrDefault("objectClass", "person"))
      @template.ui.field(label = "Member attribute", name = "memberAttribute", value = values.getOrDefault("memberAttribute", "member"),
          hint = "For posixGroup, enter memberUid.")
      @template.ui.field(label = "Levels of nested groups", name = "maxDepth", value = values.getOrDefault("maxDepth", "4"), type = "number")
    @else
      @template.ui.field(label = "Name claim", name = "nameClaim", value = values.getOrDefault("nameClaim", "sub"))
      @template.ui.field(label = "Groups claim", name = "groupsClaim", value = values.getOrDefault("groupsClaim", "groups"))
      @template.ui.field(label = "Further scopes", name = "scopes", value = values.getOrDefault("scopes", ""), hint = "Separated by commas.")
      <input type="hidden" name="scopes-clears">
    @endif
  </div>
</details>
@template.ui.check(label = "Save without testing the connection", name = "skipTest")
