@import io.craton.hsm.ops.api.key.KeyEntry
@import io.craton.hsm.ops.console.key.KeyColumn
@import io.craton.hsm.ops.console.page.Format
@import io.craton.hsm.ops.console.page.Frame
@param Frame frame
@param KeyEntry key
@param KeyColumn column
@if(column == KeyColumn.TYPE)
  <span class="whole">${key.algorithm().isEmpty() ? "–" : key.algorithm()}</span>
@elseif(column == KeyColumn.ID)
  @if(key.id().isEmpty())–@else@template.ui.code(value = key.id(), what = "the ID", shown = Format.shortened(key.id()))@endif
@elseif(column == KeyColumn.USAGE)
  ${key.usages().isEmpty() ? "–" : String.join(", ", key.usages())}
@elseif(column == KeyColumn.STATE)
  @if(key.keyType() != null || !key.availability().reasons().isEmpty())
    @template.key-availability(now = key.availability())
  @endif
@elseif(column == KeyColumn.VALID_UNTIL)
  ${key.validUntil() == null ? "–" : key.validUntil()}
@elseif(column == KeyColumn.CREATED)
  @template.ui.time(frame = frame, at = key.createdAt(), style = "date", none = "not recorded")
  @if(key.createdBy() != null) by ${Format.operator(key.createdBy())}@endif
@elseif(column == KeyColumn.LAST_USED)
  @template.ui.time(frame = frame, at = key.lastUsedAt(), style = "ago", none = "–")
  @if(key.lastUsedBy() != null) by ${Format.operator(key.lastUsedBy())}@endif
@else
  ${Format.count(key.uses())}
@endif
