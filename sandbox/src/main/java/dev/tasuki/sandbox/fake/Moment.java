package dev.tasuki.sandbox.fake;

/** The point at which a request is held. */
public enum Moment {
  /** The fake has the request, and nothing has changed yet. */
  BEFORE_EFFECT,
  /** The change has happened, and the caller has no answer yet. */
  AFTER_EFFECT
}
