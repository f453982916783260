package carts

import com.fasterxml.jackson.databind.annotation.JsonDeserialize
import com.fasterxml.jackson.module.scala.DefaultScalaModule
import folkmoot.client.FolkmootException
import folkmoot.entity.{Effect, EntityContext, EntityType}
import folkmoot.testkit.EntityCluster
import org.junit.jupiter.api.Assertions.{assertEquals, assertThrows, assertTrue}
import org.junit.jupiter.api.Test
import scala.collection.immutable.{ListMap, SortedSet, TreeSet}
import scala.collection.mutable
import scala.util.Using

final case class Store(number: Int)

final case class Sample(
    cents: Option[Long] = None,
    @JsonDeserialize(contentAs = classOf[java.lang.Long]) declared: Option[Long] = None,
    sums: Map[String, Long] = Map.empty,
    names: Map[String, String] = Map.empty,
    sorted: SortedSet[String] = TreeSet.empty[String],
    tags: mutable.Set[String] = mutable.Set.empty,
    pair: (Int, Int) = (0, 0),
    price: BigDecimal = 0
) {
  lazy val size: Int = names.size + 1
  private var visits = 0

  def visited(): Sample = {
    visits += 1
    this
  }
}

/** Scala takes `Some(1L)` for equal to `Some(1)`, and its collections ignore their order. */
class ValuesTest {
  private def withSamples(samples: Seq[Sample])(check: (Int => Sample) => Unit): Unit = {
    val sample = EntityType
      .of[Store, Sample, Sample]("sample", classOf[Store], classOf[Sample], classOf[Sample], Sample(),
        (_: EntityContext[Store], _: Sample, store: Store) => Effect.persist(samples(store.number), Sample()))
      .modules(DefaultScalaModule)
    Using.resource(EntityCluster.of(1).types(sample).start()) { cluster =>
      val entity = cluster.entity(sample, "a")
      check { number =>
        cluster.await(entity.ask(Store(number)))
        cluster.await(entity.state()).get
      }
    }
  }

  @Test
  def whatWouldComeBackChangedIsRefused(): Unit = {
    val byField = Seq(
      "cents" -> Sample(cents = Some(1L)),
      "sums" -> Sample(sums = Map("a" -> 1L)),
      "names" -> Sample(names = ListMap.from("zyxbaq".map(_.toString -> ""))),
      "names" -> Sample(names = Map("a" -> "b").withDefaultValue("c")),
      "sorted" -> Sample(sorted = TreeSet("a")(Ordering[String].reverse)),
      "sorted" -> Sample(sorted = TreeSet("a")(Ordering.comparatorToOrdering(String.CASE_INSENSITIVE_ORDER))),
      "price" -> Sample(price = BigDecimal("1.5", new java.math.MathContext(3))),
      "visits" -> Sample().visited()
    )
    withSamples(byField.map(_._2)) { store =>
      for (((field, _), number) <- byField.zipWithIndex) {
        val refusal = assertThrows(classOf[FolkmootException], () => { store(number); () }, field).getMessage
        assertTrue(refusal.contains(s"Sample.$field"), refusal)
        assertEquals(field == "visits", refusal.contains("transient"), refusal)
      }
    }
  }

  @Test
  def theRestComesBack(): Unit = {
    val shrunk = mutable.Set.from((1 to 500).map(_.toString)).filterInPlace(_.endsWith("77"))
    val samples = Seq(
      Sample(declared = Some(1L), pair = (1, 2), price = BigDecimal("1.50") / 7),
      Sample(names = (1 to 50).map(_.toString -> "").toMap, sorted = TreeSet("b", "a"), tags = shrunk)
    )
    assertEquals(Seq(1, 51), samples.map(_.size))
    withSamples(samples)(store => assertEquals(samples, samples.indices.map(store)))
  }
}
