package folkmoot.gateway.routes.entities;

import folkmoot.gateway.client.EntityQuery;
import folkmoot.gateway.routes.common.BadRequest;
import folkmoot.gateway.routes.common.Cursors;
import folkmoot.gateway.routes.common.Names;
import folkmoot.gateway.routes.common.RangeQuery;
import folkmoot.gateway.routes.common.ServiceQuery;
import folkmoot.protocol.backup.ExportKind;
import folkmoot.protocol.client.ReadLevel;
import folkmoot.protocol.data.ScanRange;
import folkmoot.protocol.entity.EntityLimits;
import folkmoot.protocol.entity.IndexKeys;
import folkmoot.protocol.entity.IndexRule;
import folkmoot.protocol.entity.OfferedCode;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Says which entities a request lists: a range of ids, one value of an index, or a range of a
 * sorted index. The test kit uses it, too.
 *
 * @param prefix and {@code bounds} are of the ids if there is no index, and else of its values
 * @param after is what the cursor has behind its label
 */
public record EntityListing(
    String type,
    Optional<String> index,
    Optional<String> value,
    String prefix,
    ScanRange.Bounds bounds,
    Optional<String> after) {
  /** Stands before and after the label of a cursor. No id has it. */
  private static final char MARK = '\2';

  private static final String INVALID = "invalid_parameter";

  /** Reads and checks the parameters that select entities. */
  public static EntityListing of(String type, ServiceQuery asked) throws BadRequest {
    Optional<String> index = asked.text("index");
    Optional<String> value = asked.text("value");
    if (index.isEmpty())
      asked.allow("prefix", "from", "to", "reverse", "consistency", "limit", "cursor");
    else asked.allow("index", "value", "prefix", "from", "to", "reverse", "limit", "cursor");
    if (value.isPresent() && !IndexKeys.isValue(value.get()))
      throw BadRequest.bad(
          "The parameter value is too long: at most " + EntityLimits.INDEX_VALUE_BYTES + " bytes",
          INVALID);
    String least = bound(asked, "from");
    Optional<String> to = Optional.of(bound(asked, "to")).filter(text -> !text.isEmpty());
    String from = RangeQuery.notAfter(least, to, ExportKind.SNAPSHOT);
    ScanRange.Bounds bounds =
        new ScanRange.Bounds(from, to, asked.flag("reverse", false), ScanRange.Content.VALUES);
    EntityListing first =
        new EntityListing(type, index, value, bound(asked, "prefix"), bounds, Optional.empty());
    if (value.isPresent()
        && Stream.of("prefix", "from", "to", "reverse")
            .anyMatch(name -> asked.text(name).isPresent()))
      throw BadRequest.bad(
          "The parameter value does not go with prefix, from, to or reverse, which are for a sortedIndex",
          "unknown_parameter");
    Optional<String> cursor = asked.text("cursor");
    return cursor.isEmpty() ? first : first.after(first.positionIn(Cursors.read(cursor.get())));
  }

  /** Returns the same selection, from behind the {@link EntityQuery.Page#last} of a page on. */
  public EntityListing after(String last) {
    return new EntityListing(type, index, value, prefix, bounds, Optional.of(last));
  }

  private static String bound(ServiceQuery asked, String name) throws BadRequest {
    String text = asked.text(name).orElse("");
    if (asked.text("index").isEmpty())
      return name.equals("prefix") || text.isEmpty()
          ? idPrefix(text)
          : Names.require(text, EntityLimits.ID_BYTES, "The parameter " + name, "invalid_id");
    if (IndexKeys.isSortedValue(text)) return text;
    throw BadRequest.bad(
        "The parameter "
            + name
            + " must have at most "
            + EntityLimits.INDEX_VALUE_BYTES
            + " bytes, and no control characters",
        INVALID);
  }

  static String idPrefix(String text) throws BadRequest {
    return text.isEmpty()
        ? text
        : Names.require(text, EntityLimits.ID_BYTES, "A prefix of ids", "invalid_id");
  }

  private boolean isRangeOfIndex() {
    return index.isPresent() && value.isEmpty();
  }

  /** Says in which order it reads. Cursors of earlier releases have no label, and ascend by id. */
  private String label() {
    if (!isRangeOfIndex()) return bounds.reverse() ? "descending ids" : "";
    return "the index "
        + index.get()
        + " of "
        + type
        + (bounds.reverse() ? ", descending" : ", ascending");
  }

  private String positionIn(String cursor) throws BadRequest {
    int end = cursor.charAt(0) == MARK ? cursor.indexOf(MARK, 1) : -1;
    String given = end < 0 ? "" : cursor.substring(1, end);
    if (!given.equals(label()))
      throw BadRequest.bad(
          "The cursor is one for "
              + described(given)
              + ", but this request reads "
              + described(label()),
          "invalid_cursor");
    String position = cursor.substring(end + 1);
    int endOfValue = isRangeOfIndex() ? position.indexOf(IndexKeys.END_OF_VALUE) : -1;
    if (!EntityLimits.isName(position.substring(endOfValue + 1))) throw Cursors.refused();
    if (!position.startsWith(prefix)) throw Cursors.ofAnotherPrefix();
    return position;
  }

  private static String described(String label) {
    return label.isEmpty() ? "ascending ids" : label;
  }

  /** Returns a page whose {@code last} is the content of its cursor. */
  public EntityQuery.Page withCursor(EntityQuery.Page page) {
    String label = label().isEmpty() ? "" : MARK + label() + MARK;
    return new EntityQuery.Page(page.entities(), page.last().map(label::concat), page.scan());
  }

  /**
   * Refuses a range of an index that is not sorted.
   *
   * @param offered the stored names of the indexes that the hosts have
   */
  public void requireOrder(List<String> offered) throws BadRequest {
    String name = index.orElse("");
    if (isRangeOfIndex() && offered.contains(name) && !offered.contains(IndexKeys.sorted(name)))
      throw BadRequest.bad(
          "The index "
              + name
              + " needs the parameter value. For ranges and pages in its order, declare it with sortedIndex",
          INVALID);
  }

  /** Reads one page. The query must begin {@link #after()} its position. */
  public void read(
      EntityQuery query,
      ReadLevel level,
      IndexRule rule,
      Collection<OfferedCode> code,
      Consumer<EntityQuery.Result> then) {
    if (index.isEmpty()) query.list(prefix, bounds, level, then);
    else if (value.isPresent()) query.find(rule, code, index.get(), value.get(), then);
    else query.findRange(rule, code, index.get(), prefix, bounds, then);
  }
}
