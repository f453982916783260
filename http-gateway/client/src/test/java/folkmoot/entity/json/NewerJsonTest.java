package folkmoot.entity.json;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import folkmoot.entity.Effect;
import folkmoot.entity.EntityType;
import java.io.IOException;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NewerJsonTest {
  record Line(String sku, int count) {}

  record Cart(String note, List<Line> lines) {}

  sealed interface Phase {}

  record Open(String note, Line line) implements Phase {}

  record Closed(String note, Line line, int fee) implements Phase {}

  @JsonIgnoreProperties(ignoreUnknown = true)
  record Lenient(String sku) {}

  record Aliased(
      @JsonAlias("item") Line line, @JsonInclude(JsonInclude.Include.NON_EMPTY) Set<String> tags) {}

  @JsonFormat(shape = JsonFormat.Shape.ARRAY)
  record Pair(int left, int right) {}

  record Picked(String sku) {
    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    static Picked of(JsonNode json) {
      return new Picked(json.get("sku").asText());
    }
  }

  record Wrapper(@JsonValue Phase phase) {
    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    Wrapper {}
  }

  record Sorted(List<Phase> phases) {
    Sorted {
      phases = phases.stream().sorted(Comparator.comparing(Phase::toString)).toList();
    }
  }

  static final class Flat {
    @JsonUnwrapped public Line line;
  }

  @JsonInclude(JsonInclude.Include.NON_NULL)
  static final class Parts {
    public String note;
    public Line line;
    public List<Line> lines;
    public Set<Line> set;
    public Map<String, Line> map;
    public Phase phase;
    public Lenient lenient;

    @JsonIgnoreProperties(ignoreUnknown = true)
    public Line relaxed;

    public Flat flat;
    public Pair pair;
    public Picked picked;
    public Aliased aliased;
    public Sorted sorted;
    public Object any;
  }

  static final class Extensible {
    @JsonAnyGetter @JsonAnySetter public final Map<String, Object> rest = new LinkedHashMap<>();
  }

  /** Nothing here reads the empty state. */
  @SuppressWarnings("unchecked")
  private static <S> EntityType<Line, S, String> type(Class<S> state) {
    return EntityType.of(
            "cart",
            Line.class,
            state,
            String.class,
            (S) "",
            (context, old, line) -> Effect.reply(""))
        .alias("Begun", Open.class);
  }

  private static byte[] bytes(String json) {
    return json.replace('\'', '"').getBytes(UTF_8);
  }

  private static <S> String after(Class<S> state, String json, UnaryOperator<S> handler)
      throws IOException {
    var type = type(state);
    NewerJson<S> read = NewerJson.state(type, bytes(json));
    S next = handler.apply(read.value());
    byte[] written = TypeJson.of(type).writerFor(state).writeValueAsBytes(next);
    return new String(read.keptIn(next, written), UTF_8).replace('"', '\'');
  }

  private static String mutated(String json, Consumer<Parts> handler) throws IOException {
    return after(
        Parts.class,
        json,
        parts -> {
          handler.accept(parts);
          return parts;
        });
  }

  private static <T> T command(Class<T> record, String json) throws IOException {
    return NewerJson.whole(
        type(Cart.class), TypeJson.DEFAULT.readerOfClients(), record, bytes(json));
  }

  private static void assertUnknown(String path, ThrowingCallable action) {
    assertThatThrownBy(action)
        .isInstanceOf(NewerJson.UnknownField.class)
        .hasMessage("the field " + path + " is unknown to this version");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          line.discount      | 'line':{'discount':%s,'sku':'a','count':1}
          line.discount      | 'line':{'sku':'a','discount':%s,'count':1}
          lines[2].discount  | 'lines':[null,{'count':1,'discount':0},{'count':1,'discount':%s}]
          set[1].discount    | 'set':[{'count':2},{'discount':%s,'count':1}]
          map.0/~.discount   | 'map':{'0/~':{'count':1,'discount':%s}}
          phase.fee          | 'phase':{'@type':'Open','fee':%s}
          phase.line.note    | 'phase':{'line':{'note':%s,'count':1},'@type':'Open'}
          lenient.discount   | 'lenient':{'discount':%s,'sku':'a'}
          relaxed.discount   | 'relaxed':{'count':1,'discount':%s}
          flat.discount      | 'flat':{'count':1,'discount':%s}
          pair[2]            | 'pair':[1,2,%s]
          picked.discount    | 'picked':{'sku':'a','discount':%s}
          """)
  void aDeepFieldStaysUnlessItsContainerChanges(String path, String field) throws IOException {
    for (String value : List.of("5", "true", "''", "[]", "{'note':1}")) {
      String json = "{'note':'old'," + field.replace("%s", value) + "}";
      assertThat(mutated(json, parts -> parts.note = "new")).isEqualTo(json.replace("old", "new"));
      assertUnknown(path, () -> after(Parts.class, json, parts -> new Parts()));
      assertUnknown(path, () -> command(Parts.class, json));
    }
    for (String absent : List.of("null", "0", "0.00", "false")) {
      String json = "{'note':'old'," + field.replace("%s", absent) + "}";
      assertThat(after(Parts.class, json, parts -> new Parts())).isEqualTo("{}");
      assertThat(mutated(json, parts -> parts.note = "new")).isEqualTo(json.replace("old", "new"));
      assertThat(command(Parts.class, json).note).isEqualTo("old");
    }
  }

  @Test
  void aTopFieldKeepsAllItsDigitsWhateverElseChanges() throws IOException {
    for (String value :
        List.of(
            "1.50",
            "1E-400",
            "1.0E10",
            "123456789012345678901234567890",
            "'0'",
            "{'b':[null,-0.0],'a':0}")) {
      String json = "{'more':" + value + ",'note':'a','lines':[{'count':1}]}";
      assertThat(after(Cart.class, json, cart -> new Cart("b", List.of())))
          .isEqualTo("{'note':'b','lines':[],'more':" + value + "}");
      assertUnknown("more", () -> command(Cart.class, json));
    }
  }

  @Test
  void aTopFieldNeverPassesToAnotherClass() throws IOException {
    String json = "{'@type':'Begun','fee':3,'note':'a'}";
    assertThat(after(Phase.class, json, open -> new Open("b", null)))
        .isEqualTo("{'@type':'Begun','note':'b','line':null,'fee':3}");
    assertUnknown(
        "gift",
        () -> after(Phase.class, json.replace("fee", "gift"), open -> new Closed("a", null, 0)));
    assertUnknown(
        "gift",
        () ->
            after(
                Wrapper.class,
                json.replace("fee", "gift"),
                open -> new Wrapper(new Closed("a", null, 0))));
  }

  @Test
  void anAbsentTopFieldStaysWhereItDoesNoHarm() throws IOException {
    String json = "{'@type':'Open','tip':0.00,'gift':false}";
    assertThat(after(Phase.class, json, open -> new Open("a", null)))
        .endsWith("'tip':0.00,'gift':false}");
    assertThat(after(Phase.class, json, open -> new Closed("a", null, 1))).doesNotContain("tip");
    assertThat(after(Aliased.class, "{'item':null}", old -> new Aliased(new Line("a", 1), null)))
        .isEqualTo("{'line':{'sku':'a','count':1}}");
  }

  @Test
  void aChangeInPlaceIsNoticed() {
    String json =
        "{'lines':[{'count':1},{'count':2,'discount':5}],'map':{'a':{'gift':true},'b':{}}}";
    assertUnknown("lines[1].discount", () -> mutated(json, parts -> parts.lines.remove(0)));
    assertUnknown(
        "lines[1].discount", () -> mutated(json, parts -> Collections.reverse(parts.lines)));
    assertUnknown(
        "lines[1].discount", () -> mutated(json, parts -> parts.line = parts.lines.remove(1)));
    assertUnknown(
        "map.a.gift", () -> mutated(json, parts -> parts.map.put("a", parts.map.remove("a"))));
  }

  @Test
  void whatTheCodeReadsItMayRemove() throws IOException {
    assertThat(
            after(
                Parts.class,
                "{'note':'a','any':{'x':1},'map':{'a':{}},'gift':1}",
                parts -> new Parts()))
        .isEqualTo("{'gift':1}");
    assertThat(after(Extensible.class, "{'gift':1}", all -> new Extensible())).isEqualTo("{}");
  }

  @Test
  void aStateNeedNotBeAnObject() throws IOException {
    assertThat(after(Long.class, "5", count -> count + 1)).isEqualTo("6");
    String json = "[{'count':1,'discount':5}]";
    assertThat(after(Line[].class, json, Line[]::clone)).isEqualTo(json);
    assertUnknown("[0].discount", () -> after(Line[].class, json, lines -> new Line[0]));
    assertThat(command(Void.class, "null")).isNull();
    assertThat(command(String.class, "'a'")).isEqualTo("a");
  }

  @Test
  void aStateThatWouldBeMisreadIsRefused() {
    assertUnknown(
        "item", () -> after(Aliased.class, "{'line':null,'item':{'count':1}}", same -> same));
    assertUnknown("set[1]", () -> mutated("{'set':[{'size':1},{'size':2}]}", parts -> {}));
    assertThatThrownBy(() -> mutated("{'phase':{'@type':'Returned'}}", parts -> {}))
        .hasMessageContaining("Returned");
  }

  @Test
  void anotherOrderNeitherHidesAFieldNorInventsOne() throws IOException {
    String json = "{'sorted':{'phases':[{'@type':'Open','fee':7},{'@type':'Closed','fee':3}]}}";
    assertUnknown("sorted.phases[0].fee", () -> command(Parts.class, json));
    assertThatThrownBy(() -> after(Parts.class, json, parts -> new Parts()))
        .hasMessageContaining("].fee");
    String plain = json.replace(",'fee':7", "");
    assertThat(command(Parts.class, plain).sorted.phases()).hasSize(2);
    assertThat(after(Parts.class, plain, parts -> new Parts())).isEqualTo("{}");
  }

  @Test
  void aClientMaySendWhatIsReadButNotWritten() throws IOException {
    assertThat(command(Aliased.class, "{'item':{'sku':'a','count':1},'tags':[]}"))
        .isEqualTo(new Aliased(new Line("a", 1), Set.of()));
    assertThat(command(Aliased.class, "{'tags':['a','a']}").tags()).containsExactly("a");
    assertUnknown(
        "item.discount", () -> command(Aliased.class, "{'item':{'count':1,'discount':5}}"));
    assertUnknown(
        "tags[500]", () -> command(Aliased.class, "{'tags':[" + "'a',".repeat(600) + "'a']}"));
  }

  @Test
  void aCommandIsCheckedAsStrictlyAsEver() {
    for (String json :
        List.of(
            "",
            "{'sku':'a'}",
            "{'count':'1'}",
            "{'count':1,'count':2}",
            "{'count':1} 2",
            "{'count':1,'x':1e99999999999}"))
      assertThatThrownBy(() -> command(Line.class, json), json)
          .isInstanceOf(JsonProcessingException.class);
  }
}
