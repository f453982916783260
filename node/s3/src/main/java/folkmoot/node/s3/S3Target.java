package folkmoot.node.s3;

import folkmoot.node.archive.ArchiveTarget;
import folkmoot.node.archive.ArchiveTargets;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.ResponseInputStream;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CompleteMultipartUploadRequest;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.GetObjectRequest;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Request;
import software.amazon.awssdk.services.s3.model.NoSuchKeyException;
import software.amazon.awssdk.services.s3.model.PutObjectRequest;
import software.amazon.awssdk.services.s3.model.S3Object;
import software.amazon.awssdk.services.s3.model.UploadPartRequest;
import software.amazon.awssdk.utils.Md5Utils;

/** Stores an archive in a bucket. The SDK finds the endpoint, the region and the keys. */
public final class S3Target implements ArchiveTarget {
  private static final int PART_BYTES = 8 << 20;
  private static final int MOST_PARTS = 10_000;
  private static final Duration SILENCE = Duration.ofSeconds(15);

  /** Lets {@link ArchiveTargets} find this module. */
  public static final class Provider implements ArchiveTargets.Buckets {
    @Override
    public ArchiveTarget open(String bucket, String prefix) {
      return new S3Target(
          bucket, prefix, SILENCE, System::nanoTime, new S3Variables(System::getenv));
    }
  }

  private final String bucket;
  private final String root;
  private final LongSupplier nanoClock;
  private final Duration silence;
  private final S3Variables variables;
  private volatile S3Client client;

  /** Until then, a failed connection more likely means a wrong address than a bad moment. */
  private volatile boolean hasAnswered;

  S3Target(
      String bucket, String root, Duration silence, LongSupplier nanoClock, S3Variables variables) {
    this.silence = silence;
    this.variables = variables;
    this.bucket = bucket;
    this.root = root;
    this.nanoClock = nanoClock;
  }

  /** Other stores often lack signed chunks and the newer checksums. */
  private synchronized S3Client client() throws IOException {
    if (client != null) return client;
    boolean usesPathStyle = variables.usesPathStyle();
    UploadClient http;
    try {
      http = new UploadClient(silence, nanoClock, variables.trusted());
    } catch (GeneralSecurityException failed) {
      throw new IOException("this JVM has no TLS", failed);
    }
    client =
        S3Client.builder()
            .httpClient(http)
            .forcePathStyle(usesPathStyle)
            .serviceConfiguration(s3 -> s3.chunkedEncodingEnabled(false))
            .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
            .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
            .build();
    return client;
  }

  @Override
  public void put(String name, byte[] content) throws IOException {
    var request = PutObjectRequest.builder().bucket(bucket).key(key(name));
    request.contentMD5(Md5Utils.md5AsBase64(content));
    call(name, s3 -> s3.putObject(request.build(), RequestBody.fromBytes(content)));
  }

  @Override
  public void put(String name, Path content, LongConsumer progress) throws IOException {
    if (Files.size(content) <= PART_BYTES) put(name, Files.readAllBytes(content));
    else putInParts(name, key(name), content, progress, Attempt::make);
  }

  @Override
  public void put(String name, Path content, LongConsumer progress, Patience patience)
      throws IOException {
    if (Files.size(content) <= PART_BYTES)
      ArchiveTarget.super.put(name, content, progress, patience);
    else putInParts(name, key(name), content, progress, patience);
  }

  private void putInParts(
      String name, String key, Path content, LongConsumer progress, Patience patience)
      throws IOException {
    int size = Math.toIntExact(Math.max(PART_BYTES, Files.size(content) / MOST_PARTS + 1));
    String id =
        patience
            .repeating(
                () -> call(name, s3 -> s3.createMultipartUpload(r -> r.bucket(bucket).key(key))))
            .uploadId();
    try (InputStream in = Files.newInputStream(content)) {
      List<CompletedPart> parts = new ArrayList<>();
      for (byte[] part = in.readNBytes(size); part.length > 0; part = in.readNBytes(size)) {
        var request = UploadPartRequest.builder().bucket(bucket).key(key).uploadId(id);
        request.partNumber(parts.size() + 1).contentMD5(Md5Utils.md5AsBase64(part));
        RequestBody body = RequestBody.fromBytes(part);
        String tag =
            patience.repeating(() -> call(name, s3 -> s3.uploadPart(request.build(), body))).eTag();
        parts.add(CompletedPart.builder().partNumber(parts.size() + 1).eTag(tag).build());
        progress.accept((parts.size() - 1L) * size + part.length);
      }
      var all =
          CompleteMultipartUploadRequest.builder()
              .bucket(bucket)
              .key(key)
              .uploadId(id)
              .multipartUpload(u -> u.parts(parts));
      long bytes = Files.size(content);
      patience.repeating(() -> call(name, s3 -> complete(s3, all.build(), bytes)));
    } catch (IOException failed) {
      try {
        call(name, s3 -> s3.abortMultipartUpload(r -> r.bucket(bucket).key(key).uploadId(id)));
      } catch (IOException alsoFailed) {
        failed.addSuppressed(alsoFailed);
      }
      throw failed;
    }
  }

  /**
   * If the answer was lost, the SDK repeats the request, and the store no longer knows the upload.
   */
  private static Object complete(S3Client s3, CompleteMultipartUploadRequest request, long bytes) {
    try {
      return s3.completeMultipartUpload(request);
    } catch (AwsServiceException refused) {
      if (!"NoSuchUpload".equals(refused.awsErrorDetails().errorCode())) throw refused;
      try {
        var stored = s3.headObject(r -> r.bucket(request.bucket()).key(request.key()));
        if (stored.contentLength() == bytes) return stored;
      } catch (NoSuchKeyException absent) {
        refused.addSuppressed(absent);
      }
      throw refused;
    }
  }

  @Override
  public InputStream open(String name) throws IOException {
    return open(name, 0);
  }

  /** The JDK ends a broken download quietly, which a reader would take for a damaged file. */
  @Override
  public InputStream open(String name, long offset) throws IOException {
    var request = GetObjectRequest.builder().bucket(bucket).key(key(name));
    if (offset > 0) request.range("bytes=" + offset + "-");
    var body = call(name, s3 -> s3.getObject(request.build()));
    InputStream content = checked(name, body);
    // A store may ignore the range.
    if (body.response().contentRange() == null) content.skipNBytes(offset);
    return content;
  }

  private InputStream checked(String name, ResponseInputStream<GetObjectResponse> body) {
    Long expected = body.response().contentLength();
    return new InputStream() {
      private long received;

      @Override
      public int read() throws IOException {
        byte[] one = readNBytes(1);
        return one.length == 0 ? -1 : one[0] & 0xff;
      }

      @Override
      public int read(byte[] into, int offset, int length) throws IOException {
        try {
          int count = body.read(into, offset, length);
          if (count >= 0) received += count;
          else if (expected != null && received < expected)
            throw new EOFException("the download broke off");
          return count;
        } catch (IOException | RuntimeException failed) {
          throw explained(name, failed);
        }
      }

      @Override
      public void close() throws IOException {
        body.close();
      }
    };
  }

  @Override
  public void list(String prefix, Visitor visitor) throws IOException {
    pages(ListObjectsV2Request.builder().prefix(root + prefix), visitor, folder -> {});
  }

  @Override
  public void list(String prefix, String after, Visitor visitor) throws IOException {
    pages(
        ListObjectsV2Request.builder().prefix(root + prefix).startAfter(root + after),
        visitor,
        folder -> {});
  }

  @Override
  public void folders(Consumer<String> names) throws IOException {
    pages(ListObjectsV2Request.builder().prefix(root).delimiter("/"), file -> {}, names);
  }

  private void pages(ListObjectsV2Request.Builder request, Visitor files, Consumer<String> folders)
      throws IOException {
    var pages = client("").listObjectsV2Paginator(request.bucket(bucket).build()).iterator();
    while (pages.hasNext()) {
      var page = call("", s3 -> pages.next());
      // The SDK takes an empty body for an empty list, which would hide files from retention.
      if (page.isTruncated() == null
          && page.name() == null
          && !page.hasContents()
          && !page.hasCommonPrefixes())
        throw new Transient("s3://" + bucket + "/" + root + ": the store has sent no list");
      for (var folder : page.commonPrefixes())
        folders.accept(folder.prefix().substring(root.length()).replace("/", ""));
      for (S3Object file : page.contents()) {
        String name = file.key().substring(root.length());
        if (!file.key().endsWith("/"))
          files.visit(new Listed(name, file.size(), file.lastModified().toEpochMilli()));
      }
    }
  }

  @Override
  public void delete(String name) throws IOException {
    String key = key(name);
    try {
      call(name, s3 -> s3.deleteObject(r -> r.bucket(bucket).key(key)));
    } catch (NoSuchFileException absent) {
      // Unlike Amazon, some stores report that.
    }
  }

  private String key(String name) throws IOException {
    return root + ArchiveTargets.requirePlain(name);
  }

  private <T> T call(String name, Function<S3Client, T> request) throws IOException {
    S3Client s3 = client(name);
    try {
      T answer = request.apply(s3);
      hasAnswered = true;
      return answer;
    } catch (RuntimeException failed) {
      throw explained(name, failed);
    }
  }

  private S3Client client(String name) throws IOException {
    try {
      return client();
    } catch (RuntimeException failed) {
      throw explained(name, failed);
    }
  }

  /**
   * Drops the exception, since the texts of the SDK and of the store may quote a key or a token.
   */
  private IOException explained(String name, Exception failed) {
    if (failed instanceof NoSuchKeyException) return new NoSuchFileException(name);
    String message = "s3://" + bucket + "/" + root + name + ": " + reason(failed);
    return mayPass(failed) ? new Transient(message) : new IOException(message);
  }

  private boolean mayPass(Exception failed) {
    if (failed instanceof AwsServiceException refused)
      return refused.isThrottlingException()
          || List.of("RequestTimeout", "InternalError").contains(codeOf(refused))
          || List.of(408, 429, 500, 502, 503, 504).contains(refused.statusCode());
    return hasAnswered
        && Stream.iterate((Throwable) failed, Objects::nonNull, Throwable::getCause)
            .anyMatch(IOException.class::isInstance);
  }

  private String reason(Exception failed) {
    if (failed instanceof AwsServiceException refused)
      return ("the store answers " + refused.statusCode() + " " + codeOf(refused)).strip()
          + advice(refused);
    String text = String.valueOf(failed.getMessage());
    if (text.startsWith("Unable to load region")) return "there is no region; set AWS_REGION";
    if (text.startsWith("Unable to load credentials"))
      return "there are no credentials; set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or check the role";
    for (Throwable cause = failed; cause != null; cause = cause.getCause())
      if (cause instanceof IOException)
        return "the connection has failed: " + cause.toString().replaceAll("\\S*@|\\p{Cc}", "");
    return failed.getClass().getSimpleName()
        + "; check AWS_ENDPOINT_URL and the other AWS_ variables";
  }

  /** Returns the code of an error if that is a plain word, and else an empty text. */
  private static String codeOf(AwsServiceException refused) {
    String code = refused.awsErrorDetails().errorCode();
    return code != null && code.matches("\\w{1,64}") ? code : "";
  }

  private static String advice(AwsServiceException refused) {
    if (codeOf(refused).equals("RequestTimeTooSkewed")) return "; check the clock of this machine";
    if (codeOf(refused).equals("InvalidObjectState"))
      return "; bring the file back from its storage class";
    return switch (refused.statusCode()) {
      case 301 -> "; check AWS_REGION";
      case 401, 403 -> "; check AWS_ACCESS_KEY_ID, AWS_SECRET_ACCESS_KEY and their rights";
      case 404 -> "; check that the bucket exists";
      default -> "";
    };
  }

  @Override
  public void close() {
    if (client != null) client.close();
  }
}
