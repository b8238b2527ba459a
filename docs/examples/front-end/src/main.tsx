import { lazy, Suspense } from "react";
import { createRoot } from "react-dom/client";
import { Failure } from "./components/Failure";

// The import is inside the error boundary, because it reads config.json and signs the user in.
const SignedIn = lazy(() => import("./session/SignedIn"));

createRoot(document.getElementById("root") ?? document.body).render(
  <Failure isWholePage>
    <Suspense>
      <SignedIn />
    </Suspense>
  </Failure>,
);
