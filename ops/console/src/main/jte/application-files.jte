<%-- The files of an application, with their contents in Base64. "pending" says why its certificate is not trusted yet. --%>
@import java.util.Map
@param Map<String, String> files
@param boolean isNew = true
@param String pending = ""
@if(isNew)
  <div class="notice warn" role="status">
    <strong>Download the files now. The credential cannot be shown again.</strong>
    @if(!pending.isEmpty())
      <p>The certificate works only when the application's page lists it. ${pending}</p>
    @endif
  </div>
@endif
<div class="row">
  @for(Map.Entry<String, String> file : files.entrySet())
    <button type="button" class="quiet" data-save="${file.getKey().substring(file.getKey().indexOf('/') + 1)}"
        data-base64="${file.getValue()}">Download ${file.getKey()}</button>
  @endfor
</div>
