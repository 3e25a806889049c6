package dev.tasuki.sdk;

/**
 * An action that changes something. Tasuki adds approval, undo and recovery after an interruption.
 *
 * <pre>
 * &#64;Action(name = "flags.set", summary = "Sets a feature flag.",
 *     risk = Risk.DISRUPTIVE, undo = RestoreFlag.class)
 * public final class SetFlag implements Change&lt;SetFlag.Input, SetFlag.Output&gt; {
 *   public record Input(&#64;Field(pattern = "[a-z-]+") String flag, boolean on) {}
 *   public record Output(boolean previous) {}
 *
 *   public Preview preview(Input input, Context context) throws Exception {
 *     return Preview.of("Sets " + input.flag() + " to " + input.on() + ".")
 *         .fact("on", isOn(input, context));
 *   }
 *
 *   public Output apply(Input input, Context context) throws Exception {
 *     context.send(request(input, context).PUT(Json.of(Map.of("on", input.on())).body()));
 *     return new Output(context.before().get("on").asBoolean());
 *   }
 *
 *   public Probe&lt;Output&gt; probe(Input input, Context context) throws Exception {
 *     return isOn(input, context) == input.on()
 *         ? Probe.happened(new Output(context.before().get("on").asBoolean()))
 *         : Probe.didNotHappen();
 *   }
 *
 *   private static boolean isOn(Input input, Context context) throws Exception {
 *     return context.send(request(input, context)).get("on").asBoolean();
 *   }
 *
 *   private static HttpRequest.Builder request(Input input, Context context) {
 *     return HttpRequest.newBuilder(URI.create(context.setting("url") + "/flags/" + input.flag()));
 *   }
 * }
 * </pre>
 *
 * <h2>After an interruption</h2>
 *
 * <p>If the worker dies or {@link #apply} throws, the outcome is unknown. Tasuki waits until no
 * request can still take effect, and then follows the first rule that applies:
 *
 * <ol>
 *   <li>If the change is {@link Action#idempotent}, Tasuki repeats it.
 *   <li>If it has a {@link Action#tokenLifetime}, Tasuki repeats it with the same token.
 *   <li>If it has a {@link #probe}, Tasuki repeats it only if it did not happen.
 *   <li>Otherwise, Tasuki holds the run and asks a responder.
 * </ol>
 *
 * <p>If the preview's facts have changed before a repeat, only a probe can tell your change from
 * someone else's. Unless it finds your change, a changed fact voids the approval, and Tasuki asks
 * again. So write a probe, or leave the change's own effect out of {@link Action#facts}.
 *
 * @param <I> the inputs that a step gives under {@code with}; {@link Field} lists the allowed types
 * @param <O> the output for later steps and the undo; it is stored, so it must hold no secret
 */
public interface Change<I extends Record, O extends Record> {
  /**
   * Says what the change would do, without changing anything. Tasuki calls it for a dry run, for an
   * approval request, and again before each call of {@link #apply}.
   *
   * @throws Refusal if the change cannot be made
   * @throws Exception if the target cannot be read
   */
  Preview preview(I input, Context context) throws Exception;

  /**
   * Makes the change. Tasuki has compared the preview's facts with the approved ones, and has
   * passed the {@link Context#fence}. Do not retry a request that changes something, and switch off
   * the retries of your own client.
   *
   * @return the output, passed through {@link Context#unchanged} if there was nothing to do
   * @throws Refusal if it is certain that nothing was changed
   * @throws Exception for any other failure, which leaves the outcome unknown
   */
  O apply(I input, Context context) throws Exception;

  /**
   * Finds out whether an interrupted {@link #apply} took effect, without changing anything. The
   * best evidence is a mark that only this step leaves, such as its {@link Context#token}.
   *
   * @throws Exception if the target cannot be read; never answer "did not happen" for that reason
   */
  default Probe<O> probe(I input, Context context) throws Exception {
    return Probe.cannotTell("The action has no probe.");
  }
}
