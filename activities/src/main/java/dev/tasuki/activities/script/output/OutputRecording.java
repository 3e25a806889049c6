package dev.tasuki.activities.script.output;

import dev.tasuki.activities.script.ReturnedFile;
import dev.tasuki.activities.script.secret.SecretMask;
import dev.tasuki.catalogue.script.DeclaredOutput;
import dev.tasuki.runs.output.OutputChannel;
import dev.tasuki.runs.output.ScriptLog;
import dev.tasuki.runs.output.ScriptLog.Withheld;
import dev.tasuki.values.altered.AlterationLog;
import dev.tasuki.values.altered.Alterations;
import dev.tasuki.values.message.Text;
import java.nio.charset.Charset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Records the output of one execution during one attempt, in constant memory. Every attempt gives
 * it the output from the beginning. It is not thread-safe.
 */
public final class OutputRecording implements AutoCloseable {
  private final ChannelRecording stdout = new ChannelRecording(16_000);
  private final ChannelRecording stderr = new ChannelRecording(8_000);
  private final LogWriter log;
  private final Map<String, DeclaredOutput> declared;
  private final Function<ScriptLog, String> seal;
  private final Function<String, String> handOn;
  private final Supplier<SecretMask> ofRun;
  private SecretMask mask;
  private boolean hasNewOutput;
  private Optional<Withheld> withheld;
  private Optional<OutputFile> file = Optional.empty();

  OutputRecording(
      LogWriter log,
      SecretMask mask,
      Supplier<SecretMask> ofRun,
      Optional<Withheld> withheld,
      Map<String, DeclaredOutput> declared,
      Function<ScriptLog, String> seal,
      Function<String, String> handOn) {
    this.log = log;
    this.mask = mask;
    this.ofRun = ofRun;
    this.withheld = withheld;
    this.declared = declared;
    this.seal = seal;
    this.handOn = handOn;
  }

  /** Reads the script's output in this encoding instead of UTF-8. Call it before any output. */
  public OutputRecording decoding(Charset encoding) {
    stdout.decodeAs(encoding);
    stderr.decodeAs(encoding);
    return this;
  }

  /**
   * Takes the next raw bytes of a channel.
   *
   * @param skipped how many bytes the place has omitted directly before them
   */
  public void accept(OutputChannel channel, long skipped, byte[] bytes) {
    (channel == OutputChannel.STDOUT ? stdout : stderr).accept(skipped, bytes);
    hasNewOutput = true;
  }

  /** Shows users the lines so far. A store that fails does not disturb the script. */
  public void publish() {
    var _ = release(false);
  }

  /**
   * Ends the recording of a script that has ended, with any exit code, and stores the evidence.
   *
   * @param outputFile the content of {@code $TASUKI_OUTPUT}; if it is too large, more than {@link
   *     OutputFile#LARGEST_BYTES} of it
   * @param succeeded whether its exit code means success
   */
  public RecordedOutput finish(byte[] outputFile, boolean succeeded) {
    OutputFile parsed = new OutputFile(outputFile, declared);
    file = Optional.of(parsed);
    mask = mask.and(new SecretMask(parsed.possibleSecrets()));
    // A script that has failed may have printed a secret that it never came to write.
    if (succeeded && parsed.isAsDeclared()) {
      withheld = withheld.filter(reason -> reason != Withheld.SECRET_OUTPUT);
    } else {
      // The scripts that follow must be masked for what it did write.
      for (String secret : parsed.secrets()) {
        var _ = handOn.apply(secret);
      }
    }
    String evidence = seal.apply(release(true));
    boolean truncated = withheld.isPresent() || stdout.truncated() || stderr.truncated();
    return new RecordedOutput(stdout.text(), stderr.text(), truncated, evidence);
  }

  /**
   * The named outputs after {@link #finish}, with a reference in the place of each secret.
   *
   * @throws RunbookException {@code TARGET_INVALID} if they are not as declared, or {@code
   *     PAYLOAD_UNREACHABLE} if a secret cannot be stored now
   */
  public SortedMap<String, Object> outputs() {
    return file.orElseThrow().values(mask, handOn);
  }

  /**
   * After {@link #finish}, reads the outputs of a preview.
   *
   * @throws RunbookException {@code TARGET_INVALID} if they are malformed, or cannot be masked
   */
  public PreviewReader preview(String outputFile) {
    if (withheld.isPresent()) {
      throw OutputFile.invalid(Text.of("script-output.preview.unmasked"));
    }
    return new PreviewReader(outputFile, mask);
  }

  /** After {@link #finish}, whether the store has refused the log or its end. */
  public boolean isLogMissing() {
    return log.hasFailed();
  }

  /** One output after {@link #finish}, declared or not, and not masked. */
  public Optional<String> written(String name) {
    return file.orElseThrow().text(name);
  }

  /** The file outputs, which {@link #outputs} leaves out. */
  public List<ReturnedFile> files() {
    return file.orElseThrow().files();
  }

  /** The secrets that the script got or has created. */
  public SecretMask secrets() {
    return mask;
  }

  /**
   * The fields of the step's result that differ from what the script wrote, after {@link #finish}.
   */
  public Alterations alterations(SortedMap<String, Object> outputs) {
    return new AlterationLog()
        .in(Map.of("outputs", outputs))
        .and(stdout.alterations("stdout", withheld.isPresent()))
        .and(stderr.alterations("stderr", withheld.isPresent()));
  }

  /** Stores the output so far as evidence, for a script that was lost or stopped. */
  public void abandon() {
    var _ = seal.apply(release(false));
  }

  /** Shows the lines so far. The next attempt continues after them. */
  @Override
  public void close() {
    if (file.isEmpty()) {
      publish();
    }
  }

  private ScriptLog release(boolean ended) {
    // A step beside this one may have created a secret meanwhile.
    if (hasNewOutput || ended) {
      mask = mask.and(ofRun.get());
      hasNewOutput = false;
    }
    if (withheld.isEmpty()) {
      log.add(OutputChannel.STDOUT, stdout.release(mask, ended));
      log.add(OutputChannel.STDERR, stderr.release(mask, ended));
    }
    return log.write(ended, withheld);
  }
}
