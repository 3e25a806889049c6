package dev.tasuki.activities.script.shell;

import dev.tasuki.activities.script.CarriedFile;
import dev.tasuki.activities.script.Reservation;
import dev.tasuki.runs.payload.PayloadStore;
import dev.tasuki.values.type.FileReference;
import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Function;

/**
 * Carries files through a shell in pieces, and compares their digests at both ends. {@code
 * files.sh} is the other end.
 *
 * @param ask sends a request that can be repeated
 */
record FileTransfers(ShellRequests requests, Function<byte[], ShellAnswer> ask) {
  /** As Base64, it fits into {@link RemoteShell#MOST_BYTES}. */
  static final int PIECE_BYTES = 512 * 1024;

  void send(Reservation reservation, String variable, CarriedFile file) {
    byte[] content = file.content().get();
    int pieces = Math.max(1, Math.ceilDiv(content.length, PIECE_BYTES));
    for (int number = 0; number < pieces; number++) {
      int from = number * PIECE_BYTES;
      byte[] piece =
          Arrays.copyOfRange(content, from, Math.min(content.length, from + PIECE_BYTES));
      var _ =
          ask.apply(
              requests.receivePiece(
                  reservation, variable, file.reference(), number, piece, number == pieces - 1));
    }
  }

  byte[] fetch(Reservation reservation, String output, String path) {
    ByteArrayOutputStream content = new ByteArrayOutputStream();
    for (int number = 0; number < FileReference.MOST_BYTES / PIECE_BYTES; number++) {
      ShellAnswer answer = ask.apply(requests.sendPiece(reservation, output, path, number));
      content.writeBytes(answer.bytes("piece"));
      Optional<String> digest = answer.value("digest");
      if (digest.isPresent()) {
        byte[] whole = content.toByteArray();
        if (PayloadStore.digestOf(whole).equals("sha256:" + digest.get())) {
          return whole;
        }
        break;
      }
    }
    throw ShellAnswer.garbled();
  }
}
