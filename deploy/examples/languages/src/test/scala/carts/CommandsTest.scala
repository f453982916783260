package carts

import com.fasterxml.jackson.annotation.JsonSubTypes
import com.fasterxml.jackson.annotation.JsonSubTypes.Type
import com.fasterxml.jackson.core.`type`.TypeReference
import com.fasterxml.jackson.databind.JsonMappingException
import com.fasterxml.jackson.databind.annotation.JsonDeserialize
import com.fasterxml.jackson.module.scala.{DefaultScalaModule, JsonScalaEnumeration}
import folkmoot.client.FolkmootException
import folkmoot.entity.json.TypeJson
import folkmoot.entity.{Effect, EntityContext, EntityType}
import folkmoot.testkit.EntityCluster
import org.junit.jupiter.api.Assertions.{assertEquals, assertSame, assertThrows, assertTrue}
import org.junit.jupiter.api.{Test, Timeout}
import scala.util.Using

object Color extends Enumeration {
  val Red, Green = Value
}
final class ColorType extends TypeReference[Color.type]

object Shelf {
  @JsonSubTypes(Array(new Type(classOf[Clear.type]), new Type(classOf[Stock])))
  sealed trait Order
  case object Clear extends Order {
    val urgency: Int = 1
  }
  final case class Stock(
      tags: Set[String] = Set.empty,
      @JsonDeserialize(contentAs = classOf[Integer]) limit: Option[Int] = None,
      @JsonDeserialize(contentAs = classOf[Integer]) counts: Map[String, Int] = Map.empty
  ) extends Order

  final case class Last(order: Order, number: Int)
  final case class Rows(names: Map[Int, String])
  final case class Limit(most: Option[Int])
  final case class Nested(@JsonDeserialize(contentAs = classOf[Seq[_]]) rows: Option[Seq[Long]])
  final case class Inner(@JsonDeserialize(contentAs = classOf[Map[_, _]]) rows: Map[String, Map[String, Long]])
  final case class Outer(@JsonDeserialize(as = classOf[List[_]]) rows: Seq[Long])
  final case class Pair(@JsonDeserialize(as = classOf[(_, _)]) rows: (String, Long))
  final case class Keyed(
      @JsonDeserialize(keyAs = classOf[Integer], contentAs = classOf[java.lang.Long]) rows: Map[Int, Long],
      @JsonDeserialize(contentAs = classOf[java.lang.Long]) numbers: Seq[Long]
  )
  final case class Box[T](value: T)
  final case class Boxed(box: Box[Long])
  final case class Labelled(box: Box[String])
  final case class Listed(rows: java.util.List[Long])
  final case class Buy(coupon: Option[String] = Some("WELCOME"), note: Option[String], count: Int = 1)
  final case class Paint(color: Color.Value)
  final case class Declared(@JsonScalaEnumeration(classOf[ColorType]) color: Color.Value)

  val SHELF: EntityType[Order, Last, Last] = EntityType
    .of[Order, Last, Last]("shelf", classOf[Order], classOf[Last], classOf[Last], Last(Clear, 0),
      (_: EntityContext[Order], last: Last, order: Order) => Effect.persist(Last(order, last.number + 1), null))
    .modules(DefaultScalaModule)
}

/** Reads commands as a node does, also those that somebody has written by hand. */
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class CommandsTest {
  import Shelf._

  private val mappers = TypeJson.of(SHELF)

  private def read[C](command: Class[C], json: String): C = mappers.readerOfClients.readValue(json, command)

  private def refusal(command: Class[_], json: String): String =
    assertThrows(classOf[JsonMappingException], () => { read(command, json); () }, json).getOriginalMessage

  @Test
  def aNestedObjectHasTheNameOfItsSource(): Unit = {
    assertEquals(java.util.Set.of("Clear", "Stock"), SHELF.commands.keySet)
    val json = mappers.stored.writeValueAsString(Last(Clear, 1))
    assertTrue(json.contains("\"Clear\""), json)
    assertSame(Clear, read(classOf[Last], json).order)
  }

  @Test
  def anObjectTakesOnlyItsOwnJson(): Unit = {
    assertSame(Clear, read(Clear.getClass, "{}"))
    for (json <- Seq("""{"typo":1}""", "[]", "5", "\"x\"")) assertTrue(refusal(Clear.getClass, json).contains("Clear"))
    val newer = """{"order":{"@type":"Clear","why":{"a":1}},"number":3}"""
    assertEquals(Last(Clear, 3), mappers.skippingReader(classOf[Last]).readValue[Last](newer))
  }

  @Test
  def aFieldWhoseTypeIsNotKnownIsRefused(): Unit = {
    assertTrue(refusal(classOf[Rows], """{"names":{"7":"x"}}""").contains("Rows.names"))
    assertTrue(refusal(classOf[Limit], """{"most":"abc"}""").contains("contentAs"))
    assertEquals(Stock(limit = Some(2)), read(classOf[Stock], """{"limit":2}"""))
  }

  @Test
  def soIsThatOfAGenericClass(): Unit = {
    assertTrue(refusal(classOf[Box[_]], """{"value":"abc"}""").contains("Box.value"))
    assertTrue(refusal(classOf[Boxed], """{"box":{"value":"abc"}}""").contains("Boxed.box"))
    assertTrue(refusal(classOf[Listed], """{"rows":["abc"]}""").contains("Listed.rows"))
    assertEquals(Labelled(Box("abc")), read(classOf[Labelled], """{"box":{"value":"abc"}}"""))
  }

  @Test
  def nullIsNoneAndOnlyAMissingFieldGetsItsDefault(): Unit = {
    assertEquals(Buy(None, None), read(classOf[Buy], """{"coupon":null,"note":null}"""))
    assertEquals(Buy(Some("WELCOME"), None), read(classOf[Buy], "{}"))
  }

  @Test
  def anAnnotationMustNameEachTypeThatIsNotKnown(): Unit = {
    val commands = Map[Class[_], String](classOf[Nested] -> """["a"]""", classOf[Inner] -> """{"a":{"b":"c"}}""",
      classOf[Outer] -> """["a"]""", classOf[Pair] -> """["a","b"]""")
    for ((command, rows) <- commands)
      assertTrue(refusal(command, s"""{"rows":$rows}""").contains(s"${command.getSimpleName}.rows"))
    assertEquals(Keyed(Map(1 -> 2L), Seq(3L)), read(classOf[Keyed], """{"rows":{"1":2},"numbers":[3]}"""))
  }

  @Test
  def noRequestNamesAnEnumeration(): Unit = {
    val naming = """{"color":{"enumClass":"carts.Color","value":"Red"}}"""
    assertTrue(refusal(classOf[Paint], naming).contains("JsonScalaEnumeration"))
    assertEquals(Declared(Color.Red), read(classOf[Declared], """{"color":"Red"}"""))
  }

  @Test
  def aRetryIsTheSameCommand(): Unit =
    Using.resource(EntityCluster.of(1).types(SHELF).start()) { cluster =>
      val shelf = cluster.entity(SHELF, "a")
      val first = Stock(Set("a", "b"), counts = Map("apples" -> 0))
      cluster.await(shelf.ask(first, "key"))
      cluster.await(shelf.ask(first.copy(tags = Set("b", "a")), "key"))
      for (other <- Seq(first.copy(limit = Some(0)), first.copy(counts = Map("pears" -> 0)))) {
        val reused = assertThrows(classOf[FolkmootException], () => { cluster.await(shelf.ask(other, "key")); () })
        assertEquals(409, reused.status)
      }
      assertEquals(1, cluster.await(shelf.state()).get.number)
    }
}
