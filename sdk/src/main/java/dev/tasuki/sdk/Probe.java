package dev.tasuki.sdk;

import java.util.Optional;

/**
 * Whether an interrupted change happened: the result of {@link Change#probe}.
 *
 * @param <O> the output of the change
 */
public final class Probe<O> {
  private final Optional<O> output;
  private final Optional<String> doubt;
  private final Optional<String> doubtJa;

  private Probe(Optional<O> output, Optional<String> doubt, Optional<String> doubtJa) {
    this.output = output;
    this.doubt = doubt;
    this.doubtJa = doubtJa;
  }

  /**
   * The whole change happened, so the run continues.
   *
   * @param output what {@link Change#apply} would have returned
   */
  public static <O> Probe<O> happened(O output) {
    return new Probe<>(Optional.of(output), Optional.empty(), Optional.empty());
  }

  /** No part of the change happened. Tasuki can apply it again, and has nothing to undo. */
  public static <O> Probe<O> didNotHappen() {
    return new Probe<>(Optional.empty(), Optional.empty(), Optional.empty());
  }

  /**
   * The evidence is unclear, or only a part of the change happened. Tasuki asks a responder.
   *
   * @param why what you found, and what the responder should check
   */
  public static <O> Probe<O> cannotTell(String why) {
    return cannotTell(why, why);
  }

  /** Like {@link #cannotTell(String)}, with a Japanese version of the reason. */
  public static <O> Probe<O> cannotTell(String why, String whyJa) {
    return new Probe<>(Optional.empty(), Optional.of(why), Optional.of(whyJa));
  }

  /** Returns the output if the change happened. */
  public Optional<O> output() {
    return output;
  }

  /** Returns the reason if the probe cannot tell. */
  public Optional<String> doubt() {
    return doubt;
  }

  /** Returns the same reason, in Japanese if a Japanese version was given. */
  public Optional<String> doubtJa() {
    return doubtJa;
  }

  @Override
  public String toString() {
    if (output.isPresent()) {
      return "happened: " + output.get();
    }
    return doubt.map(why -> "cannot tell: " + why).orElse("did not happen");
  }
}
