package dev.tasuki.e2e.night;

import static java.util.Objects.requireNonNull;

import com.google.protobuf.ByteString;
import org.jspecify.annotations.Nullable;
import org.junit.platform.commons.support.ReflectionSupport;

/** What Temporal's test server keeps private. A new version that renames it fails here. */
final class ServerInternals {
  private ServerInternals() {}

  static Object field(Object owner, String name) {
    try {
      return requireNonNull(
          ReflectionSupport.tryToReadFieldValue(owner.getClass().getDeclaredField(name), owner)
              .getOrThrow(IllegalStateException::new));
    } catch (NoSuchFieldException e) {
      throw new LinkageError("the test server has no field " + name, e);
    }
  }

  static @Nullable Object call(Object owner, String method, Object argument) {
    return ReflectionSupport.invokeMethod(
        ReflectionSupport.findMethod(owner.getClass(), method, argument.getClass()).orElseThrow(),
        owner,
        argument);
  }

  static Object taskToken(ByteString bytes) {
    Class<?> type =
        ReflectionSupport.tryToLoadClass("io.temporal.internal.testservice.WorkflowTaskToken")
            .getOrThrow(IllegalStateException::new);
    return requireNonNull(
        ReflectionSupport.invokeMethod(
            ReflectionSupport.findMethod(type, "fromBytes", ByteString.class).orElseThrow(),
            null,
            bytes));
  }
}
