import { defineConfig } from "vite";

const sandbox = process.env.SANDBOX ?? "http://127.0.0.1:8080";

export default defineConfig(({ mode }) => ({
  server: { proxy: { "/sandbox": sandbox, "/v1": sandbox } },
  build: {
    // The build for the sandbox has no sign-in, so it must never replace the production build.
    outDir: mode === "sandbox" ? "dist-sandbox" : "dist",
    // The content security policy allows no data: URLs.
    assetsInlineLimit: 0,
    chunkSizeWarningLimit: 700,
    // The libraries mark modules for server rendering, which is not used.
    rolldownOptions: { checks: { moduleLevelDirective: false, bundlerTimings: false } },
    license: { fileName: "licences.txt" },
  },
}));
