// The console serves the site in a sandbox, where localStorage throws. The theme needs it to exist.
try {
  window.localStorage.getItem("theme");
} catch {
  const values = new Map();
  Object.defineProperty(window, "localStorage", {
    value: {
      getItem: (name) => values.get(name) ?? null,
      setItem: (name, value) => values.set(name, String(value)),
      removeItem: (name) => values.delete(name),
    },
  });
}
