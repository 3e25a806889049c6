package dev.tasuki.configuration.keys;

import dev.tasuki.configuration.binding.SortedMaps;
import dev.tasuki.configuration.secret.SecretReference;
import dev.tasuki.configuration.secret.Secrets;
import dev.tasuki.runs.signature.Signer;
import dev.tasuki.runs.signature.Verifier;
import dev.tasuki.runs.signed.SignedAs;
import dev.tasuki.values.error.RunbookError;
import dev.tasuki.values.error.RunbookException;
import dev.tasuki.values.message.Text;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Keys for signatures.
 *
 * @param signing the starter's own; absent where no starter runs by this file
 * @param verifying public keys of starters by id, in base64; several while they are rotated
 * @param reviewing public keys of those who sign bundles of runbooks, likewise; none of them is a
 *     starter's
 * @param history shared by starters and workers, for what Temporal keeps
 */
public record Keys(
    Optional<Signing> signing,
    SortedMap<String, String> verifying,
    SortedMap<String, String> reviewing,
    Optional<HistorySettings> history) {
  public Keys {
    verifying = SortedMaps.copyOf(verifying);
    reviewing = SortedMaps.copyOf(reviewing);
  }

  /**
   * What checks signatures.
   *
   * @throws RunbookException {@code KEY_UNUSABLE} when there is no key
   */
  public Verifier verifier() {
    if (verifying.isEmpty()) {
      throw new RunbookException(RunbookError.KEY_UNUSABLE, Text.of("keys.no-verifying"));
    }
    return Verifier.of(verifying);
  }

  /**
   * What signs; it has been tried against its public half.
   *
   * @throws RunbookException {@code KEY_UNUSABLE}, {@code SECRET_UNRESOLVED}
   */
  public Signer signer(Secrets secrets) {
    Verifier verifier = verifier();
    Signing key =
        signing.orElseThrow(
            () -> new RunbookException(RunbookError.KEY_UNUSABLE, Text.of("keys.no-signing")));
    Signer signer = Signer.of(key.id(), secrets.find(key.key()));
    @SignedAs("KeyCheck")
    record KeyCheck() {}
    try {
      var _ = verifier.verify(signer.sign(new KeyCheck()));
    } catch (RunbookException e) {
      throw new RunbookException(
          RunbookError.KEY_UNUSABLE, Text.of("keys.not-a-pair", key.id()), e);
    }
    return signer;
  }

  /**
   * The starter's private key.
   *
   * @param id of its public half under {@code verifying}
   */
  public record Signing(String id, SecretReference key) {}
}
