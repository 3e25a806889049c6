package dev.tasuki.activities.probe;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.FutureTask;
import java.util.function.UnaryOperator;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Master;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.SetResponse;
import org.xbill.DNS.Zone;

/** A DNS server for the zone {@code test}, over UDP and TCP. */
final class ZoneServer implements AutoCloseable {
  /** What becomes of the next datagrams that it answers with. */
  final Queue<UnaryOperator<byte[]>> faults = new ConcurrentLinkedQueue<>();

  private final ServerSocket tcp = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
  private final DatagramSocket udp = new DatagramSocket(tcp.getLocalSocketAddress());
  private final Zone zone;

  ZoneServer(String file) throws IOException {
    Name origin = Name.fromString("test.");
    List<Record> records = new ArrayList<>();
    try (Master master = new Master(new ByteArrayInputStream(file.getBytes(UTF_8)), origin, 300)) {
      for (Record one = master.nextRecord(); one != null; one = master.nextRecord()) {
        records.add(one);
      }
    }
    zone = new Zone(origin, records.toArray(Record[]::new));
    Thread.startVirtualThread(new FutureTask<>(this::serveUdp));
    Thread.startVirtualThread(new FutureTask<>(this::serveTcp));
  }

  int port() {
    return tcp.getLocalPort();
  }

  private Void serveUdp() throws IOException {
    while (true) {
      DatagramPacket packet = new DatagramPacket(new byte[512], 512);
      udp.receive(packet);
      byte[] answer = answer(packet.getData()).toWire(512);
      packet.setData(faults.isEmpty() ? answer : faults.remove().apply(answer));
      udp.send(packet);
    }
  }

  private Void serveTcp() throws IOException {
    while (true) {
      try (Socket socket = tcp.accept()) {
        DataInputStream in = new DataInputStream(socket.getInputStream());
        byte[] answer = answer(in.readNBytes(in.readUnsignedShort())).toWire();
        DataOutputStream out = new DataOutputStream(socket.getOutputStream());
        out.writeShort(answer.length);
        out.write(answer);
      }
    }
  }

  private Message answer(byte[] query) throws IOException {
    Message message = new Message(query);
    message.getHeader().setFlag(Flags.QR);
    Record question = message.getQuestion();
    SetResponse found = zone.findRecords(question.getName(), question.getType());
    while (found.isCNAME()) {
      message.addRecord(found.getCNAME(), Section.ANSWER);
      found = zone.findRecords(found.getCNAME().getTarget(), question.getType());
    }
    if (found.isSuccessful()) {
      found
          .answers()
          .forEach(set -> set.rrs().forEach(one -> message.addRecord(one, Section.ANSWER)));
    }
    message.getHeader().setRcode(found.isNXDOMAIN() ? Rcode.NXDOMAIN : Rcode.NOERROR);
    return message;
  }

  @Override
  public void close() throws IOException {
    udp.close();
    tcp.close();
  }
}
