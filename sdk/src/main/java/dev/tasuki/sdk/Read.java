package dev.tasuki.sdk;

/**
 * An action that changes nothing. It needs no approval, also runs in a dry run, and can be repeated
 * at any time.
 *
 * <pre>
 * &#64;Action(name = "flags.get", summary = "Reads a feature flag.")
 * public final class GetFlag implements Read&lt;GetFlag.Input, GetFlag.Output&gt; {
 *   public record Input(&#64;Field(pattern = "[a-z-]+") String flag) {}
 *   public record Output(boolean on) {}
 *
 *   public Output read(Input input, Context context) throws Exception {
 *     URI url = URI.create(context.setting("url") + "/flags/" + input.flag());
 *     return context.send(HttpRequest.newBuilder(url)).as(Output.class);
 *   }
 * }
 * </pre>
 *
 * @param <I> the inputs that a step gives under {@code with}; {@link Field} lists the allowed types
 * @param <O> the output that later steps can use; it is stored, so it must hold no secret
 */
public interface Read<I extends Record, O extends Record> {
  /**
   * Reads the target. If that fails, throw an exception rather than return an empty result.
   *
   * @throws Refusal if another attempt would not help
   * @throws Exception for any other failure, after which Tasuki tries again
   */
  O read(I input, Context context) throws Exception;
}
