package folkmoot.node.tls;

import folkmoot.gateway.json.UnicodeText;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.ASN1Primitive;
import org.bouncycastle.asn1.DERNull;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.sec.ECPrivateKey;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;

/**
 * Holds a file of certificates or keys (RFC 7468). Each error names the file and none shows its
 * content.
 */
public record PemFile(Path path, String text) {
  private static final int MOST_BYTES = 1 << 20;
  private static final String BEGIN = "-----BEGIN ";
  private static final Pattern BLOCK =
      Pattern.compile("([A-Z0-9 ]+)-----([^-]*+)-----END \\1-----");

  private record Block(String label, byte[] bytes) {}

  public static PemFile read(Path path) throws IOException {
    try (InputStream in = Files.newInputStream(path)) {
      return new PemFile(path, UnicodeText.of(in.readNBytes(MOST_BYTES)));
    } catch (NoSuchFileException missing) {
      throw new IOException(path + " does not exist", missing);
    } catch (IOException failed) {
      throw new IOException(
          path
              + " cannot be read: "
              + (failed instanceof AccessDeniedException
                  ? "permission denied"
                  : failed.getMessage()),
          failed);
    }
  }

  /** Returns one block in PEM. */
  public static String encode(String label, byte[] bytes) {
    return BEGIN
        + label
        + "-----\n"
        + Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(bytes)
        + "\n-----END "
        + label
        + "-----\n";
  }

  /** Returns at least one certificate. */
  public List<X509Certificate> certificates() throws IOException {
    List<X509Certificate> all = new ArrayList<>();
    try {
      CertificateFactory factory = CertificateFactory.getInstance("X.509");
      for (Block block : blocks("CERTIFICATE"))
        all.add(
            (X509Certificate) factory.generateCertificate(new ByteArrayInputStream(block.bytes())));
    } catch (CertificateException malformed) {
      throw new IOException(
          path + " has a malformed certificate: " + malformed.getMessage(), malformed);
    }
    return all;
  }

  /** Returns the first key, which may be in PKCS #8, PKCS #1 or SEC 1. */
  public PrivateKey key() throws IOException {
    if (text.contains("ENCRYPTED PRIVATE KEY") || text.contains("4,ENCRYPTED"))
      throw new IOException(path + " has a password: remove it with `openssl pkey`");
    Block block = blocks("PRIVATE KEY").get(0);
    try {
      PrivateKeyInfo key = pkcs8(block);
      return KeyFactory.getInstance(algorithm(key))
          .generatePrivate(new PKCS8EncodedKeySpec(key.getEncoded()));
    } catch (GeneralSecurityException | IOException | RuntimeException malformed) {
      throw new IOException(
          path + " has no usable key: allowed are RSA, ECDSA and Ed25519", malformed);
    }
  }

  private static String algorithm(PrivateKeyInfo key) {
    ASN1ObjectIdentifier id = key.getPrivateKeyAlgorithm().getAlgorithm();
    if (id.equals(PKCSObjectIdentifiers.rsaEncryption)) return "RSA";
    return id.equals(X9ObjectIdentifiers.id_ecPublicKey) ? "EC" : "Ed25519";
  }

  private static PrivateKeyInfo pkcs8(Block block) throws IOException {
    ASN1Primitive key = ASN1Primitive.fromByteArray(block.bytes());
    return switch (block.label()) {
      case "RSA PRIVATE KEY" ->
          new PrivateKeyInfo(
              new AlgorithmIdentifier(PKCSObjectIdentifiers.rsaEncryption, DERNull.INSTANCE), key);
      case "EC PRIVATE KEY" ->
          new PrivateKeyInfo(
              new AlgorithmIdentifier(
                  X9ObjectIdentifiers.id_ecPublicKey,
                  ECPrivateKey.getInstance(key).getParametersObject()),
              key);
      default -> PrivateKeyInfo.getInstance(key);
    };
  }

  /**
   * A block without an end spoils the file: a list of CAs that is half written must not be used.
   */
  private List<Block> blocks(String kind) throws IOException {
    List<Block> blocks = new ArrayList<>();
    // In a file of UTF-16, two bytes of a block that was appended in ASCII give this character.
    if (text.contains("\u2D2D")) throw new IOException(path + " mixes encodings: save it as UTF-8");
    String[] parts = text.split(BEGIN, -1);
    for (int i = 1; i < parts.length; i++) {
      Matcher block = BLOCK.matcher(parts[i]);
      if (!block.lookingAt())
        throw new IOException(path + " is cut off: a BEGIN line has no END line");
      try {
        if (block.group(1).endsWith(kind))
          blocks.add(new Block(block.group(1), Base64.getMimeDecoder().decode(block.group(2))));
      } catch (IllegalArgumentException malformed) {
        throw new IOException(path + " has a block that is not Base64", malformed);
      }
    }
    if (blocks.isEmpty()) throw new IOException(path + " has no " + kind + " in PEM");
    return blocks;
  }

  @Override
  public String toString() {
    return path.toString();
  }
}
