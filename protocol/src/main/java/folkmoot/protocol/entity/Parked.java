package folkmoot.protocol.entity;

import folkmoot.protocol.ByteReader;
import folkmoot.protocol.ByteWriter;

/** A message or a timer whose handler has failed. It waits for an operator. */
public record Parked(Message message, String error) {
  public byte[] encode() {
    return message.write(new ByteWriter()).text(error).toBytes();
  }

  public static Parked decode(byte[] bytes) {
    return ByteReader.readAll(bytes, from -> new Parked(Message.read(from), from.text()));
  }
}
