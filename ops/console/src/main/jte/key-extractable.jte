<%-- Marks a key that can leave the token. "how" is null for other keys. --%>
@param String how
@if(how != null) @template.ui.badge(text = how.equals("plain") ? "extractable" : "extractable if wrapped", tone = how.equals("plain") ? "warn" : "")@endif