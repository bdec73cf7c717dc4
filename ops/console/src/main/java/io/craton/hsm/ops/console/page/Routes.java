package io.craton.hsm.ops.console.page;

import io.craton.hsm.ops.http.RouteCaller;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/** The pages and form handlers for signed-in operators, by path. Registered once, before the server starts. */
public final class Routes {
    @FunctionalInterface
    public interface Renderer {
        Page render(SignedInRequest request, PageParameters parameters);
    }

    /** Runs after the form's token and origin have been checked. */
    @FunctionalInterface
    public interface FormHandler {
        FormResult handle(SignedInRequest request, PageParameters parameters);
    }

    private final RouteCaller api;
    private final Map<String, Renderer> pages = new LinkedHashMap<>();
    private final Map<String, FormHandler> forms = new LinkedHashMap<>();

    public Routes(RouteCaller api) {
        this.api = api;
    }

    /** Adds a page or a download. If two paths match a request, the one added first is used. */
    public void page(String path, Renderer renderer) {
        Renderer catching = (request, parameters) -> {
            try {
                return renderer.render(request, parameters);
            } catch (PageWriter.ErrorPageException e) {
                return e.page;
            }
        };
        add(pages, path, catching);
    }

    /** Adds a form that maps to one API request. */
    public void change(Change<?, ?> change) {
        form(change.path(), (request, parameters) -> change.make(api, request, parameters.path()));
    }

    /** Adds a form with its own handler. */
    public void form(String path, FormHandler handler) {
        add(forms, path, handler);
    }

    private static <T> void add(Map<String, T> handlers, String path, T handler) {
        if (handlers.putIfAbsent(path, handler) != null) {
            throw new IllegalArgumentException("two handlers for " + path);
        }
    }

    public Map<String, Renderer> pages() {
        return Collections.unmodifiableMap(pages);
    }

    public Map<String, FormHandler> forms() {
        return Collections.unmodifiableMap(forms);
    }
}
