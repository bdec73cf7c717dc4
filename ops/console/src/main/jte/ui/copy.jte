<%-- A button that copies a value. --%>
@param String value
@param String what
<button type="button" class="icon copy" data-copy="${value}" aria-label="Copy ${what}" title="Copy ${what}">
  <svg viewBox="0 0 16 16" aria-hidden="true"><path class="idle" d="M5.5 5.5h8v8h-8zM10.5 3.5v-1h-8v8h1"/><path class="done" d="m3 8.5 3.5 3.5 6.5-8"/></svg>
</button>
