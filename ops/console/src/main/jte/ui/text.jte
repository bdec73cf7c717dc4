<%-- A block of text, such as PEM, that can be copied or saved as a file. --%>
@param String value
@param String what
@param String file = ""
<div class="text">
  <pre tabindex="0" role="group" aria-label="${what}">${value}</pre>
  <div class="row">
    <button type="button" class="quiet copy"
        data-copy="${value}"><span class="idle">Copy</span><span class="done">Copied</span><span class="unseen"> ${what}</span></button>
    @if(!file.isEmpty())
      <button type="button" class="quiet" data-save="${file}">Download<span class="unseen"> ${what}</span></button>
    @endif
  </div>
</div>
