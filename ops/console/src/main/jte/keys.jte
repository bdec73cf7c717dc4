@import io.craton.hsm.core.Printable
@import io.craton.hsm.ops.api.key.KeyEntry
@import io.craton.hsm.ops.api.key.KeyList
@import io.craton.hsm.ops.console.key.KeyChoices
@import io.craton.hsm.ops.console.key.KeyColumn
@import io.craton.hsm.ops.console.key.KeyFormat
@import io.craton.hsm.ops.console.page.CommandLines
@import io.craton.hsm.ops.console.page.Frame
@import io.craton.hsm.ops.console.page.ListUrls
@import io.craton.hsm.ops.console.page.Listing
@import java.util.List
@param Frame frame
@param String slot
@param boolean loggedIn
@param boolean isOpened
@param KeyList found
@param Listing<KeyEntry> list
@param boolean filtered
@param List<KeyColumn> columns
!{boolean isSorted = found.total() != null;}
@template.layout(frame = frame, lead = (loggedIn ? "The keys" : "Only the public objects") + " of token " + found.token() + ".", actions = @`
  @if(loggedIn)
    @template.key-dialogs(frame = frame, slot = slot, token = CommandLines.token(found.token(), slot))
    <a class="button quiet" href="/slots/${slot}/deleted-keys">Deleted keys</a>
  @endif
  <a class="button quiet" href="/slots/${slot}/transfer">Transfer</a>
  @if(isOpened)
    @template.ui.action(frame = frame, label = "Close token", action = "/keys/close")
  @endif
`, content = @`
@template.ui.filters(action = list.path(), active = filtered, content = @`
  @if(!isSorted)
    @template.ui.field(label = "Exact label", name = "label", type = "search", value = list.value("label"))
  @endif
  @template.ui.field(label = "Label or ID", name = "search", type = "search", value = list.value("search"))
  @template.ui.select(label = "Kind", name = "kind", value = list.value("kind"),
      options = List.of("", "All", "key-pair", "Key pair", "secret-key", "Secret key", "private-key", "Private key only", "public-key", "Public key only",
          "certificate", "Certificate only", "data", "Secret"))
  @template.ui.select(label = "Type", name = "keyType", value = list.value("keyType"), options = KeyChoices.keyTypes())
  @template.ui.select(label = "Usage", name = "usage", value = list.value("usage"),
      options = List.of("", "All", "sign", "Sign", "verify", "Verify", "encrypt", "Encrypt", "decrypt", "Decrypt", "wrap", "Wrap",
          "unwrap", "Unwrap", "derive", "Derive"))
  @template.ui.select(label = "State", name = "state", value = list.value("state"), options = KeyChoices.states())
  @template.ui.select(label = "Unused for", name = "unusedDays", value = list.value("unusedDays"),
      options = List.of("", "Any time", "7", "7 days", "30", "30 days", "90", "90 days", "365", "A year"))
  @template.ui.field(label = "Tags", name = "tags", type = "search", value = list.value("tags"))
  <input type="hidden" name="sort" value="${list.value("sort")}">
  @template.ui.menu(about = "of the list", label = "Columns", content = @`
    <fieldset>
      <legend class="unseen">Columns</legend>
      @for(KeyColumn column : KeyColumn.values())
        @template.ui.check(label = column.title(), name = column.parameter(), checked = columns.contains(column))
      @endfor
    </fieldset>
    <button type="submit" class="quiet">Apply</button>
  `)
`)
@if(!isSorted && list.value("label").isEmpty())
  <p class="muted">The keys of a large token are listed oldest first. The fastest search is by the exact label.</p>
@endif
@if(list.rows().isEmpty() && found.next() != null)
  @template.ui.empty(title = "No matching keys so far", text = "Select Next to search more of the token.")
@elseif(list.rows().isEmpty())
  @template.ui.empty(title = filtered ? "No matching keys" : "No keys",
      text = !loggedIn ? "To see private keys, close the token and open it with its user PIN." : filtered ? "Change or clear the filters."
          : "Generate or import a key.")
@else
  <table class="stack">
    <thead><tr>
      @if(isSorted)@template.ui.th(list = list, column = "label", label = "Label")@else<th scope="col">Label</th>@endif
      @for(KeyColumn column : columns)
        !{String style = (column.isWideOnly() ? "wide-only" : "") + (column == KeyColumn.USES ? " num" : "");}
        @if(!isSorted || column.sort().isEmpty())
          <th scope="col" class="${style}">${column.title()}</th>
        @else
          @template.ui.th(list = list, column = column.sort(), label = column.title(), style = style)
        @endif
      @endfor
    </tr></thead>
    <tbody>
    @for(KeyEntry key : list.rows())
      !{boolean isUnique = list.rows().stream().filter(it -> it.label().equals(key.label())).count() == 1;}
      <tr>
        <th scope="row">
          @if(loggedIn)@template.ui.pick(id = key.key(), name = KeyFormat.label(key))@endif
          <a href="${list.path()}/${KeyFormat.address(key, isSorted && isUnique)}">${KeyFormat.label(key)}</a>
          @template.key-extractable(how = key.extractable())
          @if(!KeyFormat.expiry(key).isEmpty()) @template.ui.badge(text = KeyFormat.expiry(key), tone = "warn")@endif
          @if(key.deletionAt() != null) @template.ui.badge(text = "Deletion scheduled", tone = "bad")@endif
          !{String handle = isUnique || key.label().isEmpty() ? "" : ", handle " + key.key();}
          !{String number = key.label().equals(key.name()) ? "" : "version " + key.version() + ", one of ";}
          !{var versions = @`, ${number}<a href="${list.path()}/${key.key()}?view=versions">${key.versions()} versions</a>`;}
          <span class="sub">${KeyFormat.kind(key)}${handle}@if(key.versions() > 1)${versions}@endif</span>
          @if(!key.tags().isEmpty())<span class="sub">${Printable.shortened(key.tagsInWords().replace(",", ", "))}</span>@endif
        </th>
        @for(KeyColumn column : columns)
          !{boolean isWideOnly = column.isWideOnly() && (column != KeyColumn.STATE || key.availability().reasons().isEmpty());}
          <td data-label="${column.title()}" class="${isWideOnly ? "wide-only" : ""}${column == KeyColumn.USES ? " num" : ""}">
            @template.key-cell(frame = frame, key = key, column = column)
          </td>
        @endfor
      </tr>
    @endfor
    </tbody>
  </table>
  @if(loggedIn)@template.keys-bulk(frame = frame, slot = slot)@endif
@endif
@template.ui.pager(list = isSorted ? list : null, path = list.path(), query = list.query(), size = list.size(),
    next = found.next() == null ? "" : ListUrls.of(list.path(), list.query(), found.next()))
`)
