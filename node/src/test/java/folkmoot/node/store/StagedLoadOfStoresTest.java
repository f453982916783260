package folkmoot.node.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import folkmoot.node.journal.FolderSyncs;
import folkmoot.node.journal.SyncRefusedException;
import folkmoot.protocol.client.LoadCall;
import folkmoot.protocol.load.LoadAnswer;
import folkmoot.protocol.load.LoadAnswer.Status;
import folkmoot.protocol.load.LoadPage;
import folkmoot.protocol.load.LoadStep;
import folkmoot.protocol.load.StagedContent;
import folkmoot.protocol.once.Outcome;
import folkmoot.protocol.store.ContentHash;
import folkmoot.protocol.store.StateRules;
import folkmoot.protocol.store.StoreCommand;
import folkmoot.protocol.watch.Position;
import java.io.File;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Both stores adopt staged records whole, or not at all. */
class StagedLoadOfStoresTest extends BothStores {
  private static final byte[] VALUE = "1".getBytes(UTF_8);

  @RegisterExtension final FolderSyncs syncs = new FolderSyncs();

  private Outcome step(LoadStep step) {
    return apply(new StoreCommand.Loading(step));
  }

  private long openLoad() {
    return step(LoadStep.open(7)).version();
  }

  private LoadAnswer page(long load, int number, String... keys) {
    LoadPage page = new LoadPage();
    for (String key : keys) page.add(key.getBytes(UTF_8), VALUE);
    return store.load(new LoadCall.Page(load, number, page.take()), true);
  }

  private static StagedContent content(long load, String... keys) {
    return new StagedContent(
        load,
        keys.length,
        Stream.of(keys)
            .mapToLong(key -> ContentHash.ofKey(key.getBytes(UTF_8), load, VALUE))
            .sum());
  }

  private Status seal(StagedContent content) {
    return store.load(new LoadCall.Seal(content), true).status();
  }

  private StagedContent sealed(String... keys) {
    long load = openLoad();
    page(load, 0, keys);
    assertThat(seal(content(load, keys))).isEqualTo(Status.DONE);
    return content(load, keys);
  }

  private List<Path> stagedFiles() {
    File[] files = folder.resolve("staged/default").toFile().listFiles();
    return files == null ? List.of() : Stream.of(files).map(File::toPath).sorted().toList();
  }

  private void crash() {
    store.close();
    stores.close();
    open(Ground.DISK);
  }

  @ParameterizedTest
  @EnumSource
  void repeatedPagesCountOnceAndTheHistoryEnds(Ground ground) {
    open(ground);
    apply(put("b", "0"));
    apply(new StoreCommand.Delete("b"));
    long load = openLoad();
    page(load, 0, "a", "b");
    page(load, 1, "c");
    assertThat(openLoad()).as("a repeated restore goes on").isEqualTo(load);
    assertThat(page(load, 0, "a", "b").pages()).isEqualTo(2);
    assertThat(page(load, 3, "e").status()).isEqualTo(Status.LOST);
    assertThat(seal(content(load, "a", "b", "d"))).isEqualTo(Status.DIFFERENT);
    assertThat(seal(content(load, "a", "b", "c"))).isEqualTo(Status.DONE);
    assertThat(store.get("b")).isEmpty();

    step(LoadStep.adopt(content(load, "a", "b", "c")));

    assertThat(store.flushedIndex()).isEqualTo(5).isEqualTo(store.cutThrough());
    assertThat(store.size()).isEqualTo(3);
    assertThat(store.firstKeys(9)).containsExactly("a", "b", "c");
    assertThat(store.get("b").orElseThrow().version()).isEqualTo(load);
    assertThat(store.changes(Position.START, 1000).oldest()).isEqualTo(Position.behind(5));
    assertThat(stagedFiles()).isEmpty();
    assertThat(step(LoadStep.open(7)).kind()).isEqualTo(Outcome.Kind.ABORTED);
  }

  @Test
  void aKeyThatIsNotCountedYetKeepsALoadOut() {
    medium.makeLookupsSlow();
    open(Ground.MEMORY);
    store.letSizeLag(() -> true);
    for (int puts = 0; puts < 3; puts++) apply(put("a", "1"));
    apply(put("b", "1"));
    apply(new StoreCommand.Delete("a"));
    assertThat(store.size()).as("the lower bound").isZero();

    StoreCommand opening = new StoreCommand.Loading(LoadStep.open(7));
    assertThat(applyAll(opening, new StoreCommand.Delete("b"), opening))
        .extracting(outcome -> outcome.kind() == Outcome.Kind.ABORTED)
        .containsExactly(true, false, false);
    applyAll(put("c", "1"));
    assertThat(page(store.appliedIndex() - 1, 0, "a").status()).isEqualTo(Status.ENDED);
  }

  @ParameterizedTest
  @EnumSource
  void aWriteAnAbortAnotherLoadAndTimeEachEndALoad(Ground ground) {
    open(ground);
    List<Consumer<StagedContent>> ends =
        List.of(
            content -> applyAll(put("a", "2"), new StoreCommand.Delete("a")),
            content -> step(LoadStep.abort(content.load())),
            content -> step(LoadStep.open(8)),
            content -> applyAt(store.nextExpiry(), Optional.empty()));
    for (Consumer<StagedContent> end : ends) {
      StagedContent content = sealed("a");
      end.accept(content);
      assertThat(stagedFiles()).isEmpty();
      assertThat(step(LoadStep.adopt(content)).kind()).isEqualTo(Outcome.Kind.ABORTED);
      assertThat(store.size()).isZero();
    }
  }

  @ParameterizedTest
  @EnumSource
  void keysOutOfOrderAndAFullDiskDropWhatIsStaged(Ground ground) {
    open(ground);
    long load = openLoad();
    page(load, 0, "b");
    assertThat(page(load, 1, "b").status()).isEqualTo(Status.MALFORMED);
    assertThat(stagedFiles()).isEmpty();
    page(load, 0, "b");
    assertThat(store.load(new LoadCall.Page(load, 1, new byte[0]), false).status())
        .isEqualTo(Status.NO_ROOM);
    assertThat(stagedFiles()).isEmpty();
    assertThatThrownBy(() -> step(LoadStep.adopt(content(load, "b"))))
        .isInstanceOf(MissingLoadException.class);
  }

  @Test
  void onlySealedFilesSurviveACrashThatLosesTheOpening() {
    open(Ground.DISK);
    page(openLoad(), 0, "a");
    crash();
    assertThat(stagedFiles()).isEmpty();

    StagedContent content = sealed("a");
    crash();
    assertThat(openLoad()).isEqualTo(content.load());
    step(LoadStep.adopt(content));
    crash();
    assertThat(store.firstKeys(9)).containsExactly("a");
  }

  @ParameterizedTest
  @ValueSource(strings = {"flipped", "cut", "deleted"})
  void aDamagedFileIsNeverAdopted(String damage) throws IOException {
    open(Ground.DISK);
    StagedContent content = sealed("a", "b");
    Path file = stagedFiles().get(0);
    byte[] bytes = Files.readAllBytes(file);
    Files.delete(file);
    bytes[5] ^= 1;
    if (damage.equals("flipped")) Files.write(file, bytes);
    if (damage.equals("cut")) Files.write(file, Arrays.copyOf(bytes, bytes.length - 1));
    if (damage.equals("flipped")) reopen();

    assertThatThrownBy(() -> step(LoadStep.adopt(content)))
        .isInstanceOf(MissingLoadException.class);

    assertThat(store.appliedIndex()).isEqualTo(1);
    assertThat(store.firstKeys(9)).isEmpty();
    assertThat(store.isDamaged()).isFalse();
    assertThat(stagedFiles()).isEmpty();
  }

  @Test
  void aRepeatedRestoreChecksSealedFilesAgain() throws IOException {
    open(Ground.DISK);
    StagedContent content = sealed("a", "b");
    assertThat(sealed("a", "b")).isEqualTo(content);
    Path file = stagedFiles().get(0);
    byte[] bytes = Files.readAllBytes(file);
    bytes[5] ^= 1;
    Files.write(file, bytes);

    page(openLoad(), 0, "a", "b");

    assertThat(seal(content)).isEqualTo(Status.LOST);
    assertThat(stagedFiles()).isEmpty();
  }

  @Test
  void aNodeWritesFourLoadsAtATimeAndDeletesThoseOfDroppedGroups() {
    open(Ground.DISK);
    StateStore own = store;
    List<StateStore> others = new ArrayList<>();
    List<Status> answers = new ArrayList<>();
    for (int group = 0; group < 5; group++) {
      store = stores.store("other-" + group, StateRules.paper());
      others.add(store);
      answers.add(page(openLoad(), 0, "a").status());
    }
    others.forEach(StateStore::close);
    store = own;
    stores.forget(group -> group.startsWith("other-"));

    assertThat(answers)
        .containsExactly(Status.DONE, Status.DONE, Status.DONE, Status.DONE, Status.TOO_MANY);
    assertThat(folder.resolve("staged")).isEmptyDirectory();
    assertThat(page(openLoad(), 0, "a").status()).isEqualTo(Status.DONE);
  }

  @Test
  void aLackOfDescriptorsLosesTheLoadButARefusedSyncFailsTheStore() {
    open(Ground.DISK);
    long load = openLoad();
    page(load, 0, "a");
    syncs.fail(folder, new FileSystemException(folder.toString(), null, "Too many open files"));
    assertThat(seal(content(load, "a"))).isEqualTo(Status.LOST);

    page(load, 0, "a");
    syncs.refuse(folder);
    assertThatThrownBy(() -> seal(content(load, "a")))
        .hasCauseInstanceOf(SyncRefusedException.class);
  }
}
