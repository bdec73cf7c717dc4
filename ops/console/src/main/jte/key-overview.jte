@import io.craton.hsm.core.admin.AdminOperation
@import io.craton.hsm.ops.api.key.KeyDetails
@import io.craton.hsm.ops.api.key.KeyEntry
@import io.craton.hsm.ops.api.key.KeyLimitView
@import io.craton.hsm.ops.api.key.KeyStateView
@import io.craton.hsm.ops.api.key.VersionList
@import io.craton.hsm.ops.console.key.KeyFormat
@import io.craton.hsm.ops.console.key.ShownKey
@import io.craton.hsm.ops.console.page.Columns
@import io.craton.hsm.ops.console.page.Format
@import io.craton.hsm.ops.console.page.Frame
@import java.util.List
@param Frame frame
@param ShownKey shown
@param KeyLimitView limits
@param VersionList versions
!{KeyEntry key = shown.entry();}
!{var now = key.availability();}
<dl class="facts split">
  @if(key.keyType() != null)
    @template.ui.fact(name = "Type", value = key.algorithm())
    @template.ui.fact(name = "Usage", value = KeyFormat.usages(key))
  @endif
  @if(key.keyType() != null || !now.reasons().isEmpty())
    @template.ui.fact(name = "State", content = @`@template.ui.badge(text = KeyFormat.state(now.headline()), tone = KeyFormat.tone(now)) ${now.explanation()}`)
  @endif
  @if(key.deletionAt() != null)
    @template.ui.fact(name = "Deletion", content = @`
      @template.ui.badge(text = "Scheduled", tone = "bad") All versions will be destroyed on @template.ui.time(frame = frame, at = key.deletionAt())
    `)
  @endif
  @if(shown.details().aliasOf() != null)
    @template.ui.fact(name = "Alias of", value = shown.details().aliasOf())
  @endif
  @template.ui.fact(name = "Parts", value = KeyFormat.parts(shown.details()))
  @if(versions != null)
    @for(VersionList.VersionEntry version : versions.versions())
      @if(version.key().equals(key.key()))
        @template.ui.fact(name = "Version", content = @`
          !{var all = @`, one of <a href="${shown.link()}?view=versions">${versions.versions().size()} versions</a>`;}
          !{String schedule = versions.schedule() == null ? "" : "; rotated every " + versions.schedule().every();}
          ${version.version()} (${version.stage().word()})@if(versions.versions().size() > 1)${all}@endif${schedule}
        `)
      @endif
    @endfor
  @endif
  @if(limits != null)
    @template.ui.fact(name = "Limits", value = KeyFormat.limits(limits))
  @endif
  !{KeyStateView recorded = shown.details().stateRecord();}
  @if(recorded != null && recorded.changedTo() != null)
    @template.ui.fact(name = "Last change", content = @`
      Set to ${recorded.changedTo()} by ${Format.operator(recorded.changedBy())},
      @template.ui.time(frame = frame, at = recorded.changedAt()): ${recorded.reason()}
    `)
  @endif
  @if(recorded != null && recorded.deactivatesAt() != null)
    @template.ui.fact(name = "Deactivation", content = @`@template.ui.time(frame = frame, at = recorded.deactivatesAt()): ${recorded.deactivationReason()}`)
  @endif
  @template.ui.fact(name = "Validity",
      value = key.validFrom() == null && key.validUntil() == null && shown.details().hasDatedConstraint() ? "See the constraints" : KeyFormat.validity(key))
  @if(key.certifiedUntil() != null)
    @template.ui.fact(name = "Certificate", content = @`<a href="${shown.link()}?view=certificates">Valid until ${key.certifiedUntil()} (UTC)</a>`)
  @endif
  @if(key.keyType() != null)
    @template.ui.fact(name = "Tags", value = key.tagsInWords().replace(",", ", "))
  @endif
  @template.ui.fact(name = "Kept in", value = shown.details().keptIn())
  @template.ui.fact(name = "Protection", value = String.join(" ", shown.details().protection()))
  @if(shown.details().hasUnenforcedAwsPolicy())
    @template.ui.fact(name = "AWS key policy", content = @`
      @template.ui.badge(text = "Not enforced", tone = "warn")
      The policy and AWS's grants are only stored. The grants of applications decide who can use this key.
    `)
  @endif
  @if(shown.details().owner() != null)
    @template.ui.fact(name = "Owner", value = shown.details().owner())
  @endif
  @if(!key.id().isEmpty())
    @template.ui.fact(name = "ID", content = @`@template.ui.code(value = key.id(), what = "the ID", shown = Format.shortened(key.id()))`)
  @endif
  @if(shown.details().awsKeyId() != null)
    @template.ui.fact(name = "AWS key ID", content = @`@template.ui.code(value = shown.details().awsKeyId(), what = "the AWS key ID")`)
  @endif
  @template.ui.fact(name = "PKCS#11 URI", content = @`@template.ui.code(value = shown.details().uri(), what = "the PKCS#11 URI")`)
  @template.ui.fact(name = "KMIP identifier",
      content = @`@template.ui.code(value = shown.details().uniqueId(), what = "the KMIP identifier", shown = Format.shortened(shown.details().uniqueId()))`)
  @template.ui.fact(name = "Created", content = @`
    @template.ui.time(frame = frame, at = key.createdAt(), none = "not recorded")@if(key.createdBy() != null) by ${Format.operator(key.createdBy())}@endif
  `)
  @if(key.keyType() != null)
    @template.ui.fact(name = "Last used", content = @`
      !{String by = key.lastUsedBy() == null ? "" : " by " + Format.operator(key.lastUsedBy());}
      @template.ui.time(frame = frame, at = key.lastUsedAt(), none = "no use recorded")${by}
    `)
  @endif
</dl>
@template.key-constraints(frame = frame, shown = shown)
@if(key.keyType() != null)
  @if(!shown.details().recentUsers().isEmpty())
    @template.ui.chart(frame = frame, chart = KeyFormat.chart(shown.details().days()), figure = Format.count(key.uses()) + " in total")
  @elseif(key.lastUsedAt() != null)
    <p class="muted">${Format.count(key.uses())} uses in total. The token keeps no daily counts for this key, because it has reached its limit.</p>
  @endif
  <div class="columns">
    @template.ui.section(id = "permitted", title = "Permitted users", content = @`
      @if(shown.details().permittedUsers() == null)
        <p class="muted">Not known while this node starts.</p>
      @elseif(shown.details().permittedUsers().isEmpty())
        <p class="muted">No application has a grant to use this key.</p>
      @else
        !{List<String> users = shown.details().permittedUsers();}
        <p>
          @for(String name : users)
            !{String after = shown.details().approvalMark(name) + (name.equals(users.getLast()) ? "" : ", ");}
            @if(frame.may(Frame.Section.APPLICATIONS))<a href="/applications/${KeyFormat.segment(name)}">${name}</a>${after}@else${name}${after}@endif
          @endfor
        </p>
      @endif
      <p class="muted small">Through PKCS#11, an application also needs a PIN.
        @if(shown.maySign())Crypto officers can sign certificate requests with this key${shown.needsApproval() ? ", after an approval" : ""}.@endif</p>
    `)
    @template.ui.section(id = "recent", title = "Recent users", content = @`
      @if(shown.details().recentUsers().isEmpty())
        <p class="muted">None recorded. A use appears here after about ten seconds.</p>
      @else
        @template.ui.table(style = "", columns = Columns.of("Name", "Last use").numeric("Uses"), content = @`
          @for(KeyDetails.RecentUser user : shown.details().recentUsers())
            <tr>
              <th scope="row">${Format.user(user.kind(), user.name())}@if(user.kind().equals("operator")) <span class="muted">(operator)</span>@endif</th>
              <td>@template.ui.time(frame = frame, at = user.lastUsedAt(), style = "ago")</td>
              <td class="num">${Format.count(user.uses())}</td>
            </tr>
          @endfor
        `)
      @endif
      @if(frame.may(AdminOperation.AUDIT_KEY_USAGE))
        <p><a href="/audit/usage?slot=${shown.details().slot()}&amp;handle=${key.key()}">Who used this key, according to the audit log</a></p>
      @else
        <p class="muted small">Operators who may read the audit log can see every use.</p>
      @endif
    `)
  </div>
@endif
@template.key-approval(frame = frame, shown = shown)
