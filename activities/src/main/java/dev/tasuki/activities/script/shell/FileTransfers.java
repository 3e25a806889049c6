package dev.tasuki.activities.script.shell;

import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import dev.tasuki.activities.script.CarriedFile;
import dev.tasuki.activities.script.Reservation;
import dev.tasuki.activities.script.ReturnedFile;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.Consumer;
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
    ByteBuffer piece = ByteBuffer.allocate(PIECE_BYTES);
    int number = 0;
    for (byte[] part : file.parts()) {
      for (int from = 0; from < part.length; ) {
        if (!piece.hasRemaining()) {
          send(reservation, variable, file, number++, piece, false);
        }
        int length = Math.min(piece.remaining(), part.length - from);
        piece.put(part, from, length);
        from += length;
      }
    }
    send(reservation, variable, file, number, piece, true);
  }

  private void send(
      Reservation to,
      String variable,
      CarriedFile file,
      int number,
      ByteBuffer piece,
      boolean last) {
    byte[] bytes = new byte[piece.position()];
    piece.get(0, bytes).clear();
    var _ = ask.apply(requests.receivePiece(to, variable, file.reference(), number, bytes, last));
  }

  void fetch(Reservation reservation, ReturnedFile file, Consumer<byte[]> pieces) {
    Hasher whole = Hashing.sha256().newHasher();
    for (int number = 0; number < file.mostBytes() / PIECE_BYTES; number++) {
      ShellAnswer answer = ask.apply(requests.sendPiece(reservation, file, number));
      byte[] piece = answer.bytes("piece");
      whole.putBytes(piece);
      pieces.accept(piece);
      Optional<String> digest = answer.value("digest");
      if (digest.isPresent()) {
        if (whole.hash().toString().equals(digest.get())) {
          return;
        }
        break;
      }
    }
    throw ShellAnswer.garbled();
  }
}
