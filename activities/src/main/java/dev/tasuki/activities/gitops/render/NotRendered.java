package dev.tasuki.activities.gitops.render;

import dev.tasuki.values.message.Text;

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

  public Text why() {
    return why;
  }
}
