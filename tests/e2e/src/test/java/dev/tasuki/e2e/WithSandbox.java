package dev.tasuki.e2e;

import dev.tasuki.e2e.fixture.TestingTasuki;
import dev.tasuki.sandbox.Sandbox;
import dev.tasuki.sandbox.SandboxOptions;
import dev.tasuki.values.message.ResourceText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * Gives the methods of a class one running {@link Sandbox} of {@link TestingTasuki} as a parameter.
 * Each test works on nodes of its own.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(WithSandbox.Resolver.class)
@interface WithSandbox {
  /** A fifth of them may be unhealthy at once before a run refuses. */
  int nodes() default 20;

  /** Starts the sandbox at its first use. JUnit closes it after the class. */
  final class Resolver implements ParameterResolver, AfterEachCallback {
    /** The tests' alerts are all of one target, and none of them is a storm or a loop. */
    private static final String NO_STORM =
        "storms: { runs-per-hour: 100, loop-after: 20, settle: 0s }\n";

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
      return parameter.getParameter().getType() == Sandbox.class;
    }

    @Override
    public Sandbox resolveParameter(ParameterContext parameter, ExtensionContext context) {
      return storeOfClass(context)
          .computeIfAbsent(
              Sandbox.class, _ -> start(context.getRequiredTestClass()), Sandbox.class);
    }

    @Override
    public void afterEach(ExtensionContext context) {
      Optional.ofNullable(storeOfClass(context).get(Sandbox.class, Sandbox.class))
          .ifPresent(Recovery::healAllNodes);
    }

    private static ExtensionContext.Store storeOfClass(ExtensionContext context) {
      return context.getTestMethod().isPresent()
          ? storeOfClass(context.getParent().orElseThrow())
          : context.getStore(ExtensionContext.Namespace.create(WithSandbox.class));
    }

    private static Sandbox start(Class<?> test) {
      int nodes = Objects.requireNonNull(test.getAnnotation(WithSandbox.class)).nodes();
      Path folder = TestingTasuki.newFolder(test.getSimpleName());
      Sandbox sandbox =
          TestingTasuki.prepare(
              SandboxOptions.quiet(TestingTasuki.home(), folder).withNodes(nodes));
      try {
        sandbox.configure(yaml -> yaml + NO_STORM);
        Files.writeString(
            OwnRunbook.install("by-hand", folder, sandbox).resolve("node-report.yaml"),
            ResourceText.of(OwnRunbook.class, "node-report.yaml"));
      } catch (IOException e) {
        throw new UncheckedIOException("cannot configure the sandbox", e);
      }
      sandbox.slack().fake().waitLonger();
      sandbox.startApplications();
      return sandbox;
    }
  }
}
