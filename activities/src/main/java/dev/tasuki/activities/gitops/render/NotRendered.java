package dev.tasuki.activities.gitops.render;

import dev.tasuki.values.message.Text;
import java.util.stream.Stream;

/** Something cannot be rendered. Its text is a whole sentence for responders, without secrets. */
public final class NotRendered extends Exception {
  private static final long serialVersionUID = 1L;

  private final transient Text why;

  public NotRendered(Text why) {
    super(why.english());
    this.why = why;
  }

  public NotRendered(Text why, Throwable cause) {
    this(why);
    initCause(cause);
  }

  /** Whether the same files might be rendered at another time. */
  public static boolean mayPass(Text why) {
    return Stream.of(
            "render-program.busy",
            "render-program.time",
            "render-program.interrupted",
            "charts.unfetched")
        .anyMatch(key -> why.argumentOf(key, 0).isPresent());
  }

  public Text why() {
    return why;
  }
}
